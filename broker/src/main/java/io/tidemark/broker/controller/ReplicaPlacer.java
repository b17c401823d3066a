package io.tidemark.broker.controller;

import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.ClusterImage;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Places replicas on brokers as Kafka does, with the same random numbers. It spreads them over the racks first, then
 * over the brokers of each rack. From partition to partition, the leader moves on by one broker. The first leader is
 * random, so that small topics do not all lead on the same broker. A fenced broker never leads, and gets a replica only
 * if its rack has no live broker left.
 *
 * <p>Brokers without a rack form a rack of their own.
 */
final class ReplicaPlacer {
    private final RandomGenerator random;

    ReplicaPlacer(RandomGenerator random) {
        this.random = random;
    }

    /**
     * Places the replicas of new partitions.
     *
     * @return the replicas of each new partition, the preferred leader first
     * @throws Rejection if there are too few brokers, or none is alive
     */
    List<List<Integer>> place(ClusterImage cluster, int partitions, int replicationFactor) {
        RackStripes stripes = new RackStripes(random);
        for (BrokerRegistration broker : cluster.brokers().values()) {
            // One that has completed its shutdown is fenced, and gets replicas like every fenced broker.
            if ((!broker.inControlledShutdown() || broker.fenced()) && !broker.isCordoned()) {
                stripes.add(broker.id(), broker.rack(), broker.fenced());
            }
        }
        int registered = cluster.brokers().size();
        if (replicationFactor > stripes.size()) {
            throw new Rejection(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor " + replicationFactor + " needs as many brokers; " + stripes.size()
                            + " can get replicas, and " + cluster.brokers().keySet()
                            + " are registered. Start more brokers, or ask for a smaller factor");
        }
        if (stripes.liveSize() == 0) {
            throw new Rejection(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "No broker can lead now: all " + registered + " registered ones are fenced or shutting down");
        }
        return stripes.place(partitions, replicationFactor);
    }
}
