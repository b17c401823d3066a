package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.time.Clock;
import java.util.List;

/** Creates the handlers of the APIs of streams groups. */
public final class StreamsGroupHandlers {
    private static final String FEATURE = "streams.version";

    private StreamsGroupHandlers() {}

    public static List<ApiHandler<?>> of(
            CoordinatorAccess<GroupCoordinator> groups, TopicAutoCreation topics, Clock clock) {
        return List.of(
                new FeatureGuard<>(
                        FEATURE,
                        groups::image,
                        new StreamsGroupHeartbeatHandler(groups, new StreamsTopicCreation(topics, clock))),
                new FeatureGuard<>(FEATURE, groups::image, new StreamsGroupDescribeHandler(groups)),
                new StreamsGroupTopologyDescriptionUpdateHandler());
    }
}
