package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import java.util.List;

/** Creates the handlers of the group APIs. */
public final class GroupHandlers {
    private static final String FEATURE = "group.version";

    private GroupHandlers() {}

    public static List<ApiHandler<?>> of(CoordinatorAccess<GroupCoordinator> groups) {
        return List.of(
                new JoinGroupHandler(groups),
                new SyncGroupHandler(groups),
                new HeartbeatHandler(groups),
                new LeaveGroupHandler(groups),
                new FeatureGuard<>(FEATURE, groups::image, new ConsumerGroupHeartbeatHandler(groups)),
                new FeatureGuard<>(FEATURE, groups::image, new ConsumerGroupDescribeHandler(groups)),
                new OffsetCommitHandler(groups),
                new OffsetFetchHandler(groups),
                new DescribeGroupsHandler(groups),
                new ListGroupsHandler(groups),
                new OffsetDeleteHandler(groups));
    }
}
