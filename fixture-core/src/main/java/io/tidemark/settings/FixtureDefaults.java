package io.tidemark.settings;

import io.tidemark.Cluster;
import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.types.ApiStatus;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The broker configs whose defaults differ from Apache Kafka's. Each can be overridden with
 * {@link Cluster.Builder#config(String, String)}.
 *
 * <pre>{@code
 * Cluster.builder().config("group.initial.rebalance.delay.ms", "3000")
 * }</pre>
 */
@ApiStatus.Stable
public final class FixtureDefaults {
    private static final int INTERNAL_TOPIC_PARTITIONS = 5;

    private FixtureDefaults() {}

    /** Returns the default values for a cluster with the given number of brokers, by config name. */
    public static SortedMap<String, String> forBrokers(int brokers) {
        String replicas = Integer.toString(Math.min(3, brokers));
        String minInSync = Integer.toString(Math.min(2, brokers));
        SortedMap<String, String> values = new TreeMap<>();
        // Three replicas if there are at least three brokers, also for the internal topics.
        values.put("default.replication.factor", replicas);
        values.put("offsets.topic.replication.factor", replicas);
        values.put("transaction.state.log.replication.factor", replicas);
        values.put("transaction.state.log.min.isr", minInSync);
        values.put("share.coordinator.state.topic.replication.factor", replicas);
        values.put("share.coordinator.state.topic.min.isr", minInSync);
        // Fewer partitions than Kafka's fifty for each internal topic: they cost time and show a test nothing more.
        values.put("offsets.topic.num.partitions", Integer.toString(INTERNAL_TOPIC_PARTITIONS));
        values.put("transaction.state.log.num.partitions", Integer.toString(INTERNAL_TOPIC_PARTITIONS));
        values.put("share.coordinator.state.topic.num.partitions", Integer.toString(INTERNAL_TOPIC_PARTITIONS));
        // Members learn of a new assignment with their next heartbeat, so short intervals make rebalances fast.
        values.put("group.consumer.heartbeat.interval.ms", "100");
        values.put("group.consumer.min.heartbeat.interval.ms", "100");
        values.put("group.consumer.assignment.interval.ms", "0");
        values.put("group.share.heartbeat.interval.ms", "100");
        values.put("group.share.min.heartbeat.interval.ms", "100");
        values.put("group.share.assignment.interval.ms", "0");
        values.put("group.streams.heartbeat.interval.ms", "100");
        values.put("group.streams.min.heartbeat.interval.ms", "100");
        values.put("group.streams.assignment.interval.ms", "0");
        // A killed member is noticed by its closed connection, long before its session ends.
        values.put("tidemark.group.disconnect.timeout.ms", "1000");
        // The members of a test's groups start together, so there is no need to wait for more of them.
        values.put("group.initial.rebalance.delay.ms", "0");
        values.put("group.streams.initial.rebalance.delay.ms", "0");
        // A broker that is paused or cut off is noticed within a second.
        values.put("broker.heartbeat.interval.ms", "200");
        values.put("broker.session.timeout.ms", "1000");
        // A killed controller is noticed as fast, if others can take over.
        values.put("controller.quorum.election.timeout.ms", "500");
        values.put("controller.quorum.election.backoff.max.ms", "500");
        values.put("controller.quorum.fetch.timeout.ms", "1000");
        // A new quorum has no leader to wait for.
        values.put("tidemark.controller.quorum.early.election.enable", "true");
        // A partition without a leader gets one soon after its topic allows unclean elections.
        values.put("unclean.leader.election.interval.ms", "1000");
        // A closed segment is compacted soon.
        values.put("log.cleaner.backoff.ms", "200");
        // A follower soon retries when the new leader is not ready yet.
        values.put("replica.fetch.backoff.ms", "20");
        // The evidence and recordings read the metadata log from its start, also after a test has let weeks pass.
        values.put("metadata.max.retention.ms", "-1");
        // Index files are preallocated: small ones save disk space.
        values.put("log.index.size.max.bytes", "1048576");
        // Most partitions of a large topic stay empty, and their files would take most of the time of its creation.
        values.put("tidemark.log.eager.files.max.partitions", "100");
        // If more clients than this connect at once, the system drops some connections, and their clients only retry a
        // second later.
        values.put("socket.listen.backlog.size", "1024");
        // The answer to a fetch is sent in fewer pieces.
        values.put("socket.send.buffer.bytes", "1048576");
        return values;
    }

    /** Returns the further default values for a cluster with tiered storage. */
    static Map<String, String> forTieredStorage(int brokers) {
        String topic = "rlmm.config.remote.log.metadata.topic.";
        return Map.of(
                TieringConfigs.TASK_INTERVAL_MS,
                "100",
                topic + "num.partitions",
                "1",
                topic + "replication.factor",
                Integer.toString(Math.min(3, brokers)),
                // With two brokers, segments are still copied while one of them is down.
                topic + "min.isr",
                brokers < 3 ? "1" : "2");
    }
}
