package io.tidemark.broker.controller;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Holds the elections that take place at intervals. Partitions without a leader get an unclean one if their topics allow it
 * ({@code unclean.leader.election.interval.ms}), and partitions return to their preferred leaders
 * ({@code auto.leader.rebalance.enable}). As in Kafka since KRaft, {@code leader.imbalance.per.broker.percentage} has no
 * effect: every partition that can return does. Times are of the monotonic clock; on the active controller only.
 */
final class LeaderBalancer {
    /** The most elections in one call. The next call continues with the rest at once. */
    private static final int MAX_ELECTIONS = 1_000;

    private final boolean isEnabled;
    private final long intervalMs;
    private final EffectiveConfigs configs;
    private final long uncleanIntervalMs;
    private long nextMs;
    private long lastUncleanMs;

    LeaderBalancer(ConfigValues values, EffectiveConfigs configs) {
        this.isEnabled = values.booleanValue(BrokerConfigs.AUTO_LEADER_REBALANCE_ENABLE);
        this.intervalMs =
                TimeUnit.SECONDS.toMillis(values.longValue(BrokerConfigs.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS));
        this.uncleanIntervalMs = values.longValue(BrokerConfigs.UNCLEAN_LEADER_ELECTION_INTERVAL_MS);
        this.configs = configs;
    }

    void onLeader(long nowMs) {
        lastUncleanMs = nowMs;
        nextMs = nowMs + intervalMs;
    }

    /** Returns the elections that are due. */
    List<ApiMessage> balance(MetadataImage image, long nowMs) {
        List<ApiMessage> records = new ArrayList<>();
        if (nowMs - lastUncleanMs >= uncleanIntervalMs) {
            lastUncleanMs = nowMs;
            records.addAll(new LeaderChanges(image, configs).electUncleanly());
        }
        if (!records.isEmpty() || !isEnabled || nowMs < nextMs) {
            return records;
        }
        LeaderElections elections = new LeaderElections(configs);
        for (TopicImage topic : image.topics().byName().values()) {
            for (int partition : topic.partitions().keySet()) {
                if (records.size() == MAX_ELECTIONS) {
                    return records;
                }
                PartitionRegistration registration = topic.partition(partition);
                if (registration != null
                        && registration.leader() != registration.replicas().getFirst()) {
                    elections.electPreferred(topic.name(), partition, image, records);
                }
            }
        }
        nextMs = nowMs + intervalMs;
        return records;
    }
}
