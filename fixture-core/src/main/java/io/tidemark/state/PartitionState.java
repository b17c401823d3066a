package io.tidemark.state;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.ReplicaSnapshot;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of a partition at one moment: the controller's decisions, and the log of each replica. Immutable.
 *
 * <pre>{@code
 * PartitionState state = cluster.partition("orders", 0).snapshot();
 * System.out.println(state.isr() + " " + state.replicas());
 * }</pre>
 *
 * @param topic the topic's name
 * @param partition the partition's number
 * @param topicId the topic's id, which changes if the topic is deleted and created again
 * @param leader the id of the broker that leads the partition; empty if there is no leader
 * @param leaderEpoch the leader epoch, which rises with each election
 * @param partitionEpoch the partition epoch, which rises with each change of leader or ISR
 * @param isr the in-sync replicas, in ascending order
 * @param elr the eligible leader replicas (KIP-966), in ascending order: not in the ISR, but with every committed
 *     record
 * @param replicas all replicas, in the order of the assignment
 * @param uncleanElection true if a replica outside the ISR may be elected, which can lose committed records
 * @param metadataOffset the offset of the metadata log that the controller's decisions were read at
 * @param seed the seed of the cluster, see {@link Cluster.Builder#seed(long)}
 */
@ApiStatus.Stable
public record PartitionState(
        String topic,
        int partition,
        String topicId,
        OptionalInt leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> isr,
        List<Integer> elr,
        List<ReplicaState> replicas,
        boolean uncleanElection,
        long metadataOffset,
        long seed) {
    public PartitionState {
        isr = sorted(isr);
        elr = sorted(elr);
        replicas = List.copyOf(replicas);
    }

    private static List<Integer> sorted(List<Integer> brokerIds) {
        Integer[] sorted = brokerIds.toArray(new Integer[0]);
        Arrays.sort(sorted);
        return List.of(sorted);
    }

    /**
     * Returns the high watermark of the leader: the offset after the last committed record. Empty if the partition has
     * no leader that is ready.
     */
    public OptionalLong highWatermark() {
        ReplicaSnapshot log = leaderLog();
        return log == null ? OptionalLong.empty() : OptionalLong.of(log.highWatermark());
    }

    /**
     * Returns the last stable offset of the leader: the offset up to which read_committed consumers can read,
     * exclusive. Empty if the partition has no leader that is ready.
     */
    public OptionalLong lastStableOffset() {
        ReplicaSnapshot log = leaderLog();
        return log == null ? OptionalLong.empty() : OptionalLong.of(log.lastStableOffset());
    }

    /**
     * Returns the first offset that is still in the leader's log. Empty if the partition has no leader that is ready.
     */
    public OptionalLong logStartOffset() {
        ReplicaSnapshot log = leaderLog();
        return log == null ? OptionalLong.empty() : OptionalLong.of(log.logStartOffset());
    }

    /**
     * Returns the log end offset of the replica on one broker: the offset after its last record. Empty if the broker is
     * down or has no replica.
     */
    public OptionalLong logEndOffset(int brokerId) {
        ReplicaState replica = replica(brokerId);
        return replica == null || replica.log() == null
                ? OptionalLong.empty()
                : OptionalLong.of(replica.log().logEndOffset());
    }

    /**
     * Returns the number of records that a group with the given committed offset still has to read. It counts the
     * records from that offset up to the high watermark. Transaction markers, aborted records and records removed by
     * compaction, retention or DeleteRecords do not count. Records of a transaction that is still open do.
     *
     * <pre>{@code
     * List<ReplicaRecord> log = cluster.partition("orders", 0).recordsOn(1);
     * assertThat(state.lag(log, 3)).isEqualTo(2); // offsets 3 and 4; 5 is a commit marker
     * }</pre>
     *
     * @param log the records in the leader's log
     * @param committedOffset the offset that the group has committed, which is that of the next record to read
     */
    public long lag(List<ReplicaRecord> log, long committedOffset) {
        long from = Math.max(committedOffset, logStartOffset().orElse(0));
        long end = highWatermark().orElse(0);
        long lag = 0;
        for (ReplicaRecord record : log) {
            if (record.offset() >= from
                    && record.offset() < end
                    && record.transactionOutcome() != TransactionOutcome.ABORTED) {
                lag++;
            }
        }
        return lag;
    }

    /** Returns the replica on a broker, or null if that broker has none. */
    public @Nullable ReplicaState replica(int brokerId) {
        for (int index = 0; index < replicas.size(); index++) {
            ReplicaState replica = replicas.get(index);
            if (replica.brokerId() == brokerId) {
                return replica;
            }
        }
        return null;
    }

    /** Returns the ids of the brokers that have a replica, the preferred leader first. */
    public List<Integer> replicaIds() {
        return replicas.stream().map(ReplicaState::brokerId).toList();
    }

    /** Returns the ids of the brokers that have a replica and do not lead, in ascending order. Empty without a leader. */
    public List<Integer> followers() {
        return replicaIds().stream()
                .filter(id -> id != leader.orElse(id))
                .sorted()
                .toList();
    }

    /** Returns the topic and the partition number as Kafka writes them, for example {@code orders-0}. */
    public String name() {
        return topic + "-" + partition;
    }

    /**
     * Returns the leader's log, or null until the leader acts under the leader epoch that the controller assigned to
     * it.
     */
    private @Nullable ReplicaSnapshot leaderLog() {
        ReplicaState replica = leader.isPresent() ? replica(leader.getAsInt()) : null;
        ReplicaSnapshot log = replica == null ? null : replica.log();
        return log != null && log.isLeader() && log.leaderEpoch() == leaderEpoch ? log : null;
    }

    /** Returns several lines: the partition, then each replica. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder()
                .append(name())
                .append(": leader ")
                .append(leader.isPresent() ? leader.getAsInt() : "none")
                .append(", leader epoch ")
                .append(leaderEpoch)
                .append(", ISR ")
                .append(isr)
                .append(elr.isEmpty() ? "" : ", ELR " + elr)
                .append(", replicas ")
                .append(replicaIds())
                .append(", partition epoch ")
                .append(partitionEpoch);
        for (ReplicaState replica : replicas) {
            text.append("\n  ").append(replica);
        }
        return text.toString();
    }
}
