package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ErrorCode;

/** What usually mends an error of Kafka. */
final class Cures {
    private Cures() {}

    /** Returns a sentence that begins with its separator; empty if nothing is known. */
    static String of(ErrorCode error) {
        String cure = switch (error) {
            case MESSAGE_TOO_LARGE -> "Raise the topic's max.message.bytes, or send less";
            case RECORD_LIST_TOO_LARGE -> "Raise the topic's segment.bytes, or lower batch.size";
            case INVALID_TIMESTAMP ->
                "Timestamps are milliseconds, within the topic's message.timestamp.before.max.ms and after.max.ms";
            case NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND ->
                "Fewer replicas were in sync than min.insync.replicas demands";
            case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH ->
                "Perhaps another producer has taken its transactional.id, or transaction.timeout.ms has passed";
            case INVALID_TRANSACTION_TIMEOUT ->
                "Lower transaction.timeout.ms, or raise the broker's transaction.max.timeout.ms";
            case UNSTABLE_OFFSET_COMMIT -> "An open transaction holds an offset of its group. Commit or abort it";
            case COORDINATOR_NOT_AVAILABLE ->
                "Perhaps its coordinator is down, or offsets.topic.replication.factor or transaction.state.log.replication.factor exceeds the number of brokers";
            case INCONSISTENT_GROUP_PROTOCOL ->
                "All members of a group need the same kind of client, and a partition.assignment.strategy in common";
            case INVALID_SESSION_TIMEOUT ->
                "Keep session.timeout.ms between the broker's group.min.session.timeout.ms and group.max.session.timeout.ms";
            case FENCED_INSTANCE_ID, UNRELEASED_INSTANCE_ID ->
                "Another consumer has the same group.instance.id. Give each its own";
            case GROUP_MAX_SIZE_REACHED -> "Close other members, or raise the broker's limit";
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION, FENCED_MEMBER_EPOCH ->
                "Perhaps it is no member any more, or it uses assign() while others subscribe with its group.id";
            case OFFSET_OUT_OF_RANGE ->
                "The log does not have its offset. Set auto.offset.reset, or seek to an offset that exists";
            case INVALID_REPLICATION_FACTOR -> "Start more brokers, or ask for fewer replicas";
            case INVALID_TOPIC_EXCEPTION ->
                "A name has only letters, digits, '.', '_' and '-': look for a space, a comma or an unresolved placeholder";
            case TOPIC_AUTHORIZATION_FAILED,
                    GROUP_AUTHORIZATION_FAILED,
                    TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    CLUSTER_AUTHORIZATION_FAILED -> "Its user needs an ACL for that";
            case ILLEGAL_SASL_STATE, UNSUPPORTED_SASL_MECHANISM ->
                "Its security.protocol and sasl.mechanism must be those of the listener";
            default -> "";
        };
        return cure.isEmpty() ? "" : ". " + cure;
    }
}
