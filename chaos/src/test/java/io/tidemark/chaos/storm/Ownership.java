package io.tidemark.chaos.storm;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The owner of each partition, as the consumers' rebalance listeners report it. A consumer that is told to revoke a partition must be
 * its only owner until it has done so. Apache Kafka has two exceptions:
 *
 * <ul>
 *   <li>A consumer that was expelled from the group learns it late.
 *   <li>A consumer may acknowledge one assignment while it already takes the next. The coordinator then sees that it does not own
 *       the new partitions, and may pass them on at once. So a claim counts only if the coordinator has confirmed it afterwards.
 * </ul>
 */
final class Ownership {
    private final List<Claim> open = new ArrayList<>();
    private final List<Overlap> overlaps = new ArrayList<>();

    /** The time for which a listener has a partition. */
    static final class Claim {
        private final String member;
        private final TopicPartition partition;
        private boolean isConfirmed;
        private boolean isRevoked;

        private Claim(String member, TopicPartition partition) {
            this.member = member;
            this.partition = partition;
        }
    }

    private record Overlap(Claim earlier, Claim later) {}

    synchronized Claim onAssigned(String member, TopicPartition partition) {
        Claim claim = new Claim(member, partition);
        open.stream()
                .filter(earlier -> earlier.partition.equals(partition))
                .forEach(earlier -> overlaps.add(new Overlap(earlier, claim)));
        open.add(claim);
        return claim;
    }

    synchronized void onConfirmed(Claim claim) {
        claim.isConfirmed = true;
    }

    /** @param isRevoked false if the consumer was expelled, or crashes */
    synchronized void onEnded(Claim claim, boolean isRevoked) {
        claim.isRevoked = isRevoked;
        open.remove(claim);
    }

    synchronized long ownedCount() {
        return open.stream().map(claim -> claim.partition).distinct().count();
    }

    synchronized List<String> violations() {
        return overlaps.stream()
                .filter(both -> both.earlier.isRevoked && both.earlier.isConfirmed && both.later.isConfirmed)
                .map(both -> both.later.partition + " was assigned to " + both.later.member + " before "
                        + both.earlier.member + " had revoked it")
                .toList();
    }
}
