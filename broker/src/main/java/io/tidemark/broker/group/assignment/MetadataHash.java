package io.tidemark.broker.group.assignment;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.tidemark.broker.metadata.BrokerRegistration;
import io.tidemark.broker.metadata.ClusterImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;

/**
 * The metadata hash of a group (KIP-1101). The group's records contain it, so it must have the value that Apache Kafka
 * computes. Otherwise the group epoch increases when a broker of the other kind takes over the log.
 *
 * <p>Only this class uses the hash library, so a broker without such groups does not load it.
 */
final class MetadataHash {
    private static final byte VERSION = 0;

    private MetadataHash() {}

    /** Returns the hash of a topic's id, name and partitions, and of the racks of their replicas. */
    static long ofTopic(TopicImage topic, ClusterImage cluster) {
        HashStream64 hash = Hashing.xxh3_64()
                .hashStream()
                .putByte(VERSION)
                .putLong(topic.id().mostSignificantBits())
                .putLong(topic.id().leastSignificantBits())
                .putString(topic.name())
                .putInt(topic.partitions().size());
        topic.partitions().forEach((partition, registration) -> {
            hash.putInt(partition);
            for (String rack : racksOf(registration, cluster)) {
                // putString adds the length again, after the characters.
                hash.putInt(rack.length()).putString(rack);
            }
        });
        return hash.getAsLong();
    }

    /** @param topicHashes the hashes of the subscribed topics, in the order of the topic names */
    static long ofGroup(List<Long> topicHashes) {
        HashStream64 hash = Hashing.xxh3_64().hashStream();
        topicHashes.forEach(hash::putLong);
        return hash.getAsLong();
    }

    /** Returns the sorted racks of the replicas. A rack with several replicas is there several times. */
    static List<String> racksOf(PartitionRegistration partition, ClusterImage cluster) {
        List<String> racks = new ArrayList<>();
        for (int brokerId : partition.replicas()) {
            BrokerRegistration broker = cluster.broker(brokerId);
            String rack = broker == null ? null : broker.rack();
            if (rack != null) {
                racks.add(rack);
            }
        }
        racks.sort(null);
        return racks;
    }
}
