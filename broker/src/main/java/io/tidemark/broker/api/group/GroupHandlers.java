package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of the group APIs. */
public final class GroupHandlers {
    private static final String FEATURE = "group.version";

    private GroupHandlers() {}

    /** Returns a new handler, or null for another API. */
    public static @Nullable ApiHandler<?> of(ApiKey api, CoordinatorAccess<GroupCoordinator> groups) {
        return switch (api) {
            case JOIN_GROUP -> new JoinGroupHandler(groups);
            case SYNC_GROUP -> new SyncGroupHandler(groups);
            case HEARTBEAT -> new HeartbeatHandler(groups);
            case LEAVE_GROUP -> new LeaveGroupHandler(groups);
            case CONSUMER_GROUP_HEARTBEAT ->
                new FeatureGuard<>(FEATURE, groups::image, new ConsumerGroupHeartbeatHandler(groups));
            case CONSUMER_GROUP_DESCRIBE ->
                new FeatureGuard<>(FEATURE, groups::image, new ConsumerGroupDescribeHandler(groups));
            case OFFSET_COMMIT -> new OffsetCommitHandler(groups);
            case OFFSET_FETCH -> new OffsetFetchHandler(groups);
            case DESCRIBE_GROUPS -> new DescribeGroupsHandler(groups);
            case LIST_GROUPS -> new ListGroupsHandler(groups);
            case OFFSET_DELETE -> new OffsetDeleteHandler(groups);
            default -> null;
        };
    }
}
