package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.time.Clock;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of the APIs of streams groups. */
public final class StreamsGroupHandlers {
    private static final String FEATURE = "streams.version";

    private StreamsGroupHandlers() {}

    /** Returns a new handler, or null for another API. */
    public static @Nullable ApiHandler<?> of(
            ApiKey api, CoordinatorAccess<GroupCoordinator> groups, TopicAutoCreation topics, Clock clock) {
        return switch (api) {
            case STREAMS_GROUP_HEARTBEAT ->
                new FeatureGuard<>(
                        FEATURE,
                        groups::image,
                        new StreamsGroupHeartbeatHandler(groups, new StreamsTopicCreation(topics, clock)));
            case STREAMS_GROUP_DESCRIBE ->
                new FeatureGuard<>(FEATURE, groups::image, new StreamsGroupDescribeHandler(groups));
            case STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE -> new StreamsGroupTopologyDescriptionUpdateHandler();
            default -> null;
        };
    }
}
