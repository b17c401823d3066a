package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.journal.LogEnds;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Knows which records a cluster had when a test began. Thread-safe. */
public sealed interface TestStart extends AutoCloseable {
    /**
     * Notes where each log ends now. Nodes in this JVM have reported that already, so it usually takes no request.
     * Other nodes are asked once. It never throws, because most tests do not use the result.
     */
    static TestStart of(RunningCluster cluster) {
        ClusterControl control = cluster.control();
        if (!control.capabilities().contains(Capability.MANAGE)) {
            return new Unsupported(control.name());
        }
        LogEnds ends = control.journal().logEnds();
        try {
            // Only Tidemark's own nodes can advance their clocks, and only they report their replicas.
            if (!control.capabilities().contains(Capability.ADVANCE_CLOCK)) {
                return Asked.of(cluster.view().partitions());
            }
            if (!control.runsInThisJvm() || ends.takeEarlyAnswer()) {
                // A node answers after it has sent its earlier reports.
                cluster.view();
            }
            return new Reported(ends.mark());
        } catch (RuntimeException e) {
            return new Failed(e);
        }
    }

    /**
     * Returns an offset below which a partition has no record that was appended after the test began.
     *
     * @param partition the current state of the partition
     * @throws IllegalStateException if that is not known for this partition
     */
    long firstOffset(PartitionState partition);

    /** Returns the condition that a record of a partition was appended after the test began. Throws like {@link #firstOffset}. */
    default Predicate<ReplicaRecord> isLaterIn(PartitionState partition) {
        long firstOffset = firstOffset(partition);
        return record -> record.offset() >= firstOffset;
    }

    /** Selects the records that {@link #isLaterIn} accepts. */
    default RecordScan laterIn(PartitionState partition, RecordScan records) {
        return records.from(firstOffset(partition));
    }

    /** Returns the state of a partition when the test began; null if the nodes were not asked, or did not have it. */
    default @Nullable PartitionState earlier(PartitionState partition) {
        return null;
    }

    /** Throws an exception if the start is not known for any partition. */
    default void requireKnown() {}

    @Override
    default void close() {}

    /** The leaders have reported their log end offsets. */
    record Reported(LogEnds.Mark mark) implements TestStart {
        @Override
        public long firstOffset(PartitionState partition) {
            return mark.firstOffset(new TopicPartition(partition.topic(), partition.partition()));
        }

        @Override
        public void close() {
            mark.close();
        }
    }

    /** The nodes were asked for the state of all partitions. */
    record Asked(Map<String, PartitionState> byName) implements TestStart {
        static Asked of(List<PartitionState> partitions) {
            Map<String, PartitionState> byName = new HashMap<>();
            for (PartitionState partition : partitions) {
                byName.put(partition.name(), partition);
            }
            return new Asked(byName);
        }

        /** After a truncation, a new leader gives new records the offsets of the lost ones. */
        @Override
        public long firstOffset(PartitionState partition) {
            PartitionState then = earlier(partition);
            long endOffset = then == null ? 0 : endOffsetOf(then);
            return hasNewLeaderEpoch(partition) ? 0 : endOffset;
        }

        @Override
        public Predicate<ReplicaRecord> isLaterIn(PartitionState partition) {
            PartitionState then = earlier(partition);
            if (then == null) {
                return record -> true;
            }
            long endOffset = endOffsetOf(then);
            return record -> record.offset() >= endOffset || record.leaderEpoch() > then.leaderEpoch();
        }

        @Override
        public RecordScan laterIn(PartitionState partition, RecordScan records) {
            return hasNewLeaderEpoch(partition)
                    ? records.where(isLaterIn(partition))
                    : records.from(firstOffset(partition));
        }

        private boolean hasNewLeaderEpoch(PartitionState partition) {
            PartitionState then = earlier(partition);
            return then != null && partition.leaderEpoch() != then.leaderEpoch();
        }

        @Override
        public @Nullable PartitionState earlier(PartitionState partition) {
            PartitionState then = byName.get(partition.name());
            return then != null && then.topicId().equals(partition.topicId()) ? then : null;
        }

        private static long endOffsetOf(PartitionState then) {
            return then.logEndOffset(then.leader().orElse(-1))
                    .orElseThrow(() -> new IllegalStateException(then.name() + " had no leader when the test"
                            + " began, so its new records cannot be told from its old ones"));
        }
    }

    /** Asking a cluster that others use for all its partitions before each test would disturb it, and take too long. */
    record Unsupported(String backend) implements TestStart {
        @Override
        public long firstOffset(PartitionState partition) {
            throw refusal();
        }

        @Override
        public void requireKnown() {
            throw refusal();
        }

        private RuntimeException refusal() {
            return new UnsupportedByBackendException(
                    backend,
                    "Cannot use sinceTestBegan(): the " + backend + " backend does not know which records were there"
                            + " when the test began. Give the test a topic of its own with a @Topic parameter, or select"
                            + " its records with withHeader(name, value)");
        }
    }

    /** The nodes could not be asked. */
    record Failed(RuntimeException cause) implements TestStart {
        @Override
        public long firstOffset(PartitionState partition) {
            throw failure();
        }

        @Override
        public void requireKnown() {
            throw failure();
        }

        private RuntimeException failure() {
            return new IllegalStateException(
                    "Cannot use sinceTestBegan(): the cluster could not be read when the test began: " + cause, cause);
        }
    }
}
