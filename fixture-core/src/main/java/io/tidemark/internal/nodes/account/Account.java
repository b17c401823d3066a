package io.tidemark.internal.nodes.account;

import io.tidemark.broker.types.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What clients have sent and were answered since the start or the last reset of a cluster. Lists have the oldest entry first.
 *
 * @param positions the offset that each client has last fetched, by client id and partition
 * @param hasAllWrites false if older writes were dropped
 * @param hasAllReads false if older deliveries, seeks or positions were dropped
 */
public record Account(
        When now,
        Map<String, ClientProfile> clients,
        List<Write> writes,
        List<Delivery> deliveries,
        List<Seek> seeks,
        Map<Reader, Long> positions,
        List<Commit> commits,
        List<Milestone> milestones,
        List<ErrorSeen> errors,
        List<CloseCall> closeCalls,
        boolean hasAllWrites,
        boolean hasAllReads) {
    /** A client as the consumer of one partition. */
    public record Reader(String clientId, TopicPartition partition) {
        // The generated methods are slow on first use in a cold JVM.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Reader that && clientId.equals(that.clientId) && partition.equals(that.partition);
        }

        @Override
        public int hashCode() {
            return 31 * clientId.hashCode() + partition.hashCode();
        }
    }

    public ClientProfile client(String clientId) {
        ClientProfile known = clients.get(clientId);
        return known != null ? known : new ClientProfile(clientId, now);
    }

    public Stream<Milestone> milestones(Milestone.Type type) {
        return milestones.stream().filter(milestone -> milestone.type() == type);
    }
}
