package io.tidemark.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.requests.ObservedMessage;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A member of a group commits a lower offset than before. After a rebalance, the records in between come again. */
final class BackwardCommit extends RiskWatch {
    private final Map<Position, Long> committed = new HashMap<>();
    private @Nullable Step step;
    private boolean isRebalanced;

    private record Position(String groupId, TopicPartition partition) {}

    private record Step(String clientId, Position position, long toOffset) {}

    BackwardCommit(Cluster cluster) {
        super(cluster, ApiKey.OFFSET_COMMIT, ApiKey.FETCH);
    }

    @Override
    void onMessage(ObservedMessage message) {
        if (step == null
                && message.body() instanceof OffsetCommitRequest commit
                && !commit.memberId().isEmpty()) {
            commit.topics().forEach(topic -> topic.partitions()
                    .forEach(partition -> onCommit(
                            message.clientId(),
                            new Position(
                                    commit.groupId(),
                                    new TopicPartition(
                                            topicName(topic.name(), topic.topicId()), partition.partitionIndex())),
                            partition.committedOffset())));
        } else if (step != null && trial != null && step.clientId().equals(message.clientId())) {
            provoke(step, trial, message.body());
        }
    }

    private void onCommit(String clientId, Position position, long offset) {
        Long before = committed.put(position, offset);
        if (step == null && before != null && offset < before) {
            step = new Step(clientId, position, offset);
            found = new NearMiss(
                    Risk.BACKWARD_COMMIT,
                    0,
                    "The committed offset of group [" + position.groupId() + "] in " + position.partition()
                            + " went back from " + before + " to " + offset + ". Commit offsets in their order");
        }
    }

    private void provoke(Step back, Trial second, ApiMessage message) {
        if (message instanceof OffsetCommitResponse && !isRebalanced) {
            isRebalanced = true;
            cluster.groups().expireMember(back.position().groupId(), back.clientId());
        } else if (message instanceof FetchResponse response && isRebalanced) {
            forEachFetched(response, (partition, record) -> {
                if (partition.equals(back.position().partition()) && record.offset() == back.toOffset()) {
                    second.onLoss()
                            .accept("the group rebalanced after that commit, and got the record at offset "
                                    + record.offset() + " again");
                }
            });
        }
    }
}
