package io.tidemark.broker.replication;

import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.partition.FollowerPartition;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.types.Endpoint;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Manages the fetchers of this broker: one for each broker that leads a partition which this one follows. */
final class ReplicaFetchers {
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final ReplicationSettings settings;
    private final ReplicationThrottle throttle;
    private final NodeDoors doors;
    private final String listener;
    private final Map<Integer, ReplicaFetcher> byLeader = new TreeMap<>();
    private final Map<Integer, Endpoint> endpoints = new TreeMap<>();
    private MetadataImage image = MetadataImage.EMPTY;

    ReplicaFetchers(
            int brokerId,
            LongSupplier brokerEpoch,
            ReplicationSettings settings,
            ReplicationThrottle throttle,
            NodeDoors doors,
            String listener) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.settings = settings;
        this.throttle = throttle;
        this.doors = doors;
        this.listener = listener;
    }

    void onImage(MetadataImage newImage) {
        image = newImage;
    }

    /** Applies changed broker registrations. Partitions whose leader has a new address are fetched from there. */
    void onBrokers(Set<Integer> changed, Collection<HostedPartition> partitions) {
        for (int leaderId : changed) {
            Endpoint endpoint = endpoint(leaderId);
            Endpoint known = endpoints.get(leaderId);
            ReplicaFetcher fetcher = byLeader.get(leaderId);
            if (fetcher != null && endpoint != null && endpoint.equals(known)) {
                fetcher.retryNow();
            } else if (endpoint != null) {
                drop(leaderId);
                for (HostedPartition partition : partitions) {
                    FollowerPartition follower = partition.follower();
                    if (follower != null && follower.leaderId() == leaderId) {
                        follow(partition);
                    }
                }
            }
        }
    }

    /** Starts to fetch a partition from its current leader, and stops to fetch it from other brokers. */
    void follow(HostedPartition partition) {
        unfollow(partition);
        FollowerPartition follower = partition.follower();
        if (follower == null || follower.hasGivenUp() || isLeaving(partition)) {
            return;
        }
        ReplicaFetcher fetcher = fetcher(follower.leaderId());
        if (fetcher != null) {
            fetcher.follow(partition, follower.leaderEpoch());
        }
    }

    /** As in Kafka, a broker that shuts down does not follow its successor, and so truncates only after its restart. */
    private boolean isLeaving(HostedPartition partition) {
        BrokerRegistration self = image.cluster().broker(brokerId);
        return self != null
                && self.inControlledShutdown()
                && self.epoch() == brokerEpoch.getAsLong()
                && !partition.registration().isr().contains(brokerId);
    }

    void unfollow(HostedPartition partition) {
        byLeader.values().forEach(fetcher -> fetcher.unfollow(partition.id()));
    }

    void close() {
        byLeader.values().forEach(ReplicaFetcher::close);
        byLeader.clear();
    }

    private @Nullable ReplicaFetcher fetcher(int leaderId) {
        ReplicaFetcher fetcher = byLeader.get(leaderId);
        Endpoint endpoint = endpoint(leaderId);
        if (fetcher == null && endpoint != null) {
            fetcher = new ReplicaFetcher(
                    brokerId,
                    leaderId,
                    brokerEpoch,
                    settings,
                    throttle,
                    doors,
                    doors.peers().open(endpoint.host(), endpoint.port(), LinkPurpose.REPLICA_FETCHER));
            byLeader.put(leaderId, fetcher);
            endpoints.put(leaderId, endpoint);
        }
        return fetcher;
    }

    private void drop(int leaderId) {
        ReplicaFetcher fetcher = byLeader.remove(leaderId);
        endpoints.remove(leaderId);
        if (fetcher != null) {
            fetcher.close();
        }
    }

    private @Nullable Endpoint endpoint(int leaderId) {
        BrokerRegistration leader = image.cluster().broker(leaderId);
        return leader == null ? null : leader.endpoint(listener);
    }
}
