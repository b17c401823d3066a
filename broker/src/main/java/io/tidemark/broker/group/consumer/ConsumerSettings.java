package io.tidemark.broker.group.consumer;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.group.assignment.GroupTimeouts;
import io.tidemark.broker.group.assignment.MemberFence;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The configuration of consumer groups. Some configs can be set for a single group. */
public final class ConsumerSettings {
    private final ConfigValues values;
    private final GroupTimeouts timeouts;
    private final List<PartitionAssignor> assignors;
    private final List<String> assignorNames;

    /** @param topics the metadata with the configs of groups */
    public ConsumerSettings(ConfigValues values, List<PartitionAssignor> assignors, SubscribedTopics topics) {
        this.values = values;
        this.timeouts = new GroupTimeouts(values, topics);
        this.assignors = assignors;
        this.assignorNames = assignors.stream().map(PartitionAssignor::name).toList();
    }

    int sessionTimeoutMs(String groupId) {
        return timeouts.valueMs(
                groupId,
                "consumer.session.timeout.ms",
                BrokerConfigs.GROUP_CONSUMER_SESSION_TIMEOUT_MS,
                BrokerConfigs.GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS,
                BrokerConfigs.GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS);
    }

    int heartbeatIntervalMs(String groupId) {
        return timeouts.valueMs(
                groupId,
                "consumer.heartbeat.interval.ms",
                BrokerConfigs.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
                BrokerConfigs.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                BrokerConfigs.GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS);
    }

    int assignmentIntervalMs(String groupId) {
        return timeouts.valueMs(
                groupId,
                "consumer.assignment.interval.ms",
                BrokerConfigs.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS,
                BrokerConfigs.GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS,
                BrokerConfigs.GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS);
    }

    /** Returns the time for which the connection of a member may be closed. */
    int disconnectTimeoutMs(String groupId) {
        return timeouts.disconnectTimeoutMs(heartbeatIntervalMs(groupId));
    }

    int maxSize() {
        return values.intValue(BrokerConfigs.GROUP_CONSUMER_MAX_SIZE);
    }

    /** Checks that the group has room for a client that joins. */
    void checkSize(ConsumerGroup group, String memberId, @Nullable String instanceId) {
        MemberFence.checkSize(group.index(), memberId, instanceId, maxSize(), BrokerConfigs.GROUP_CONSUMER_MAX_SIZE);
    }

    int maxClassicSize() {
        return values.intValue(BrokerConfigs.GROUP_MAX_SIZE);
    }

    int patternRefreshIntervalMs() {
        return values.intValue(BrokerConfigs.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS);
    }

    MigrationPolicy migrationPolicy() {
        return MigrationPolicy.of(values.stringValue(BrokerConfigs.GROUP_CONSUMER_MIGRATION_POLICY));
    }

    /** Returns the names of the assignors that members may prefer, the default first. */
    List<String> assignorNames() {
        return assignorNames;
    }

    String defaultAssignor() {
        return assignorNames().getFirst();
    }

    /** Returns the default if this broker has no such assignor. A former coordinator of the group may have had it. */
    PartitionAssignor assignor(String name) {
        return assignors.get(Math.max(0, assignorNames.indexOf(name)));
    }
}
