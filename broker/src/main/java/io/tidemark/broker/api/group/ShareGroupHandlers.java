package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.share.persister.SharePersister;
import io.tidemark.broker.transport.Peers;
import java.util.List;

/** Creates the handlers of the group APIs that need the share coordinators too. */
public final class ShareGroupHandlers {
    private static final String FEATURE = "share.version";

    private ShareGroupHandlers() {}

    /**
     * Creates the handlers.
     *
     * @param listener the name of the listener for connections between brokers
     */
    public static List<ApiHandler<?>> of(
            CoordinatorAccess<GroupCoordinator> groups, SharePersister persister, Peers peers, String listener) {
        ShareStates states = new ShareStates(persister);
        return List.of(
                new FeatureGuard<>(FEATURE, groups::image, new ShareGroupHeartbeatHandler(groups)),
                new FeatureGuard<>(FEATURE, groups::image, new ShareGroupDescribeHandler(groups)),
                new FeatureGuard<>(
                        FEATURE,
                        groups::image,
                        new DescribeShareGroupOffsetsHandler(groups, states, new EndOffsets(peers, listener))),
                new FeatureGuard<>(FEATURE, groups::image, new AlterShareGroupOffsetsHandler(groups, states)),
                new FeatureGuard<>(FEATURE, groups::image, new DeleteShareGroupOffsetsHandler(groups, states)),
                new DeleteGroupsHandler(groups, states));
    }
}
