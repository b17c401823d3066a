package io.tidemark.internal.observe.quiet;

/**
 * One reason why the input of an application may still cause output.
 *
 * @param subject the name of the topic, partition, group or client, as the kind says
 * @param text the sentence for a message
 */
public record Obstacle(Kind kind, String subject, String text, Weight weight) {
    /** What is missing. The first words of each comment name the subject. */
    public enum Kind {
        /** A topic that the test has named does not exist. */
        NO_TOPIC,
        /** The first input topic, and the others too, have no record, or have lost those of the running test. */
        NO_INPUT,
        /** A topic has input, and no group reads it. */
        NO_READER,
        /** A group that the test has named does not exist, or reads nothing. */
        NO_GROUP,
        /** A group cannot be read, because its coordinator is not ready. */
        NO_COORDINATOR,
        /** A group is rebalancing. */
        REBALANCING,
        /** A group has records that it has not committed. */
        UNFINISHED,
        /** A group has an offset beyond a record that it has not received. */
        NOT_RECEIVED,
        /** A client has lost a partition to another member, and may still work on its records. */
        FORMER_MEMBER,
        /** A client has sends that no broker has acknowledged. */
        HOLDS_RECORDS,
        /** A client has sent records that a broker has refused. */
        REFUSED_WRITE,
        /** A client does not show whether it holds records. */
        HIDDEN_CLIENT,
        /** A client waits for a response, or has no group and has just received records. */
        BUSY_CLIENT,
        /** A partition has no leader that is ready. */
        NO_LEADER,
        /** A partition has records above its high watermark. */
        NOT_REPLICATED,
        /** A partition has records of an open transaction. */
        OPEN_TRANSACTION,
        /** A partition has got records during the check. */
        NEW_RECORDS
    }

    /** How an obstacle is related to the input, in ascending order. */
    public enum Weight {
        /** The input has not caused it, and the running test has no reason to wait for it. */
        LEFT_OVER,
        /** It has no part in the proof, and matters only as long as a group makes progress with it. */
        IN_PROGRESS,
        /** It cannot lie between the input and the output, but the running test has caused it and may rely on its end. */
        BESIDE,
        /** It may lie between the input and the output. */
        BETWEEN
    }

    Obstacle(Kind kind, String subject, String text) {
        this(kind, subject, text, Weight.BETWEEN);
    }

    Obstacle with(Weight other) {
        return new Obstacle(kind, subject, text, other);
    }

    /** Returns true if it has at least this weight. */
    public boolean weighs(Weight least) {
        return weight.compareTo(least) >= 0;
    }
}
