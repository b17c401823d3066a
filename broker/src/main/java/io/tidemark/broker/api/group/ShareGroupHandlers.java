package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.share.persister.SharePersister;
import io.tidemark.broker.transport.Peers;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of the group APIs that need the share coordinators too. */
public final class ShareGroupHandlers {
    private static final String FEATURE = "share.version";

    private ShareGroupHandlers() {}

    /**
     * Returns a new handler, or null for another API.
     *
     * @param listener the name of the listener for connections between brokers
     */
    public static @Nullable ApiHandler<?> of(
            ApiKey api,
            CoordinatorAccess<GroupCoordinator> groups,
            SharePersister persister,
            Peers peers,
            String listener) {
        ShareStates states = new ShareStates(persister);
        return switch (api) {
            case SHARE_GROUP_HEARTBEAT ->
                new FeatureGuard<>(FEATURE, groups::image, new ShareGroupHeartbeatHandler(groups));
            case SHARE_GROUP_DESCRIBE ->
                new FeatureGuard<>(FEATURE, groups::image, new ShareGroupDescribeHandler(groups));
            case DESCRIBE_SHARE_GROUP_OFFSETS ->
                new FeatureGuard<>(
                        FEATURE,
                        groups::image,
                        new DescribeShareGroupOffsetsHandler(groups, states, new EndOffsets(peers, listener)));
            case ALTER_SHARE_GROUP_OFFSETS ->
                new FeatureGuard<>(FEATURE, groups::image, new AlterShareGroupOffsetsHandler(groups, states));
            case DELETE_SHARE_GROUP_OFFSETS ->
                new FeatureGuard<>(FEATURE, groups::image, new DeleteShareGroupOffsetsHandler(groups, states));
            case DELETE_GROUPS -> new DeleteGroupsHandler(groups, states);
            default -> null;
        };
    }
}
