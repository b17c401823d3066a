package io.tidemark.chaos.sequences;

import java.util.List;
import java.util.stream.Stream;

/**
 * One step of a sequence. A step that does not fit the state does nothing, so every part of a sequence is a sequence.
 *
 * @param numbers the arguments that its kind describes
 * @param topics the numbers of the topics that it acts on; empty if it acts on a broker or on the cluster
 */
record Step(Kind kind, List<Integer> numbers, List<Integer> topics) {
    enum Kind {
        // These name a broker.
        KILL(3),
        STOP(2),
        PAUSE(1),
        ISOLATE(2),
        STALL(4),
        /** Restarts or resumes a broker, or heals its links. */
        RECOVER(13),
        // Writes name their acks.
        WRITE(10),
        /** Writes to a broker that is isolated, and may still take itself for the leader. */
        WRITE_TO_ISOLATED(8),
        WRITE_IDEMPOTENT(6),
        /** Sends the last batch of the idempotent producer again. */
        WRITE_AGAIN(4),
        /** Sends the batch before the last one again. */
        WRITE_EARLIER_AGAIN(4),
        /** Writes a batch of the idempotent producer with a timestamp of 1970. */
        WRITE_OLD(3),
        /** Writes in a transaction, which stays open. Topics with an even number use version 2 of transactions. */
        TRANSACT(8),
        COMMIT(5),
        ABORT(4),
        TIME_OUT(2),
        ELECT_PREFERRED(4),
        ELECT_UNCLEAN(6),
        /** Names the new replicas; without any, it cancels the reassignment. */
        REASSIGN(6),
        /** Names the min.insync.replicas of topics; 0 removes the config. */
        TOPIC_MIN_ISR(6),
        CLUSTER_MIN_ISR(2),
        /** Sets unclean.leader.election.enable to true with 1, and to false with 0. */
        ALLOW_UNCLEAN(2),
        /** Names how many offsets below the high watermark are kept. */
        DELETE_RECORDS(4),
        /** Reads with a consumer of a group, and commits. */
        CONSUME(5),
        /** The same with commits that name no leader epoch. */
        CONSUME_WITHOUT_EPOCH(4);

        final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    int number() {
        return numbers.get(0);
    }

    /** Reads the text of {@link #toString}. */
    static Step parse(String text) {
        String[] parts = text.split("[\\[\\]]", -1);
        return new Step(Kind.valueOf(parts[0].strip()), numbersIn(parts[1]), numbersIn(parts[3]));
    }

    private static List<Integer> numbersIn(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(", ")).map(Integer::valueOf).toList();
    }

    @Override
    public String toString() {
        return kind + " " + numbers + " on " + topics;
    }
}
