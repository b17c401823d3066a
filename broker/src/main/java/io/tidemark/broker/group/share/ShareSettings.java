package io.tidemark.broker.group.share;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.group.assignment.GroupTimeouts;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Sessions;

/** The configuration of share groups. Some configs can be set for a single group. */
public final class ShareSettings {
    private final ConfigValues values;
    private final PartitionAssignor assignor;
    private final GroupTimeouts timeouts;

    /** @param topics the metadata with the configs of groups */
    public ShareSettings(ConfigValues values, PartitionAssignor assignor, SubscribedTopics topics) {
        this.values = values;
        this.assignor = assignor;
        this.timeouts = new GroupTimeouts(values, topics);
    }

    PartitionAssignor assignor() {
        return assignor;
    }

    int sessionTimeoutMs(String groupId) {
        return timeouts.valueMs(
                groupId,
                "share.session.timeout.ms",
                "group.share.session.timeout.ms",
                "group.share.min.session.timeout.ms",
                "group.share.max.session.timeout.ms");
    }

    int heartbeatIntervalMs(String groupId) {
        return timeouts.valueMs(
                groupId,
                "share.heartbeat.interval.ms",
                "group.share.heartbeat.interval.ms",
                "group.share.min.heartbeat.interval.ms",
                "group.share.max.heartbeat.interval.ms");
    }

    int assignmentIntervalMs(String groupId) {
        return timeouts.valueMs(
                groupId,
                "share.assignment.interval.ms",
                "group.share.assignment.interval.ms",
                "group.share.min.assignment.interval.ms",
                "group.share.max.assignment.interval.ms");
    }

    /** Returns the timeouts of a member's session. */
    Sessions.Terms sessionTerms(String groupId) {
        return new Sessions.Terms(
                sessionTimeoutMs(groupId), timeouts.disconnectTimeoutMs(heartbeatIntervalMs(groupId)));
    }

    /** Returns the maximum number of members. */
    int maxSize() {
        return values.intValue("group.share.max.size");
    }

    /** Returns the time after which the creation of a partition's state is repeated if its outcome is unknown. */
    int initializeRetryIntervalMs() {
        return values.intValue("group.share.initialize.retry.interval.ms");
    }
}
