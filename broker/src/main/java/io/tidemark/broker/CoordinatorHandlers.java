package io.tidemark.broker;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.coordinator.CoordinatorKind;
import io.tidemark.broker.api.coordinator.FindCoordinatorHandler;
import io.tidemark.broker.api.group.GroupHandlers;
import io.tidemark.broker.api.group.RebalanceProtocols;
import io.tidemark.broker.api.group.ShareGroupHandlers;
import io.tidemark.broker.api.group.StreamsGroupHandlers;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.api.share.ShareHandlers;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.purgatory.Purgatory;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.share.state.ShareKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of a broker's APIs for groups and transactions. */
record CoordinatorHandlers(
        NodeContext context,
        MetadataSource metadata,
        TopicAutoCreation topics,
        CoordinatorAccess<GroupCoordinator> groups,
        TransactionCoordinatorSetup transactions,
        ShareGroupSetup shares) {
    /** Returns a new handler, or null for another API. */
    @Nullable
    ApiHandler<?> of(ApiKey api) {
        return switch (api) {
            case FIND_COORDINATOR -> findCoordinator();
            case SHARE_FETCH, SHARE_ACKNOWLEDGE -> shares.members().ofMembers(api);
            default ->
                Optional.<ApiHandler<?>>ofNullable(transactions.handler(api, groups))
                        .or(() -> Optional.ofNullable(GroupHandlers.of(api, groups)))
                        .or(() -> Optional.ofNullable(StreamsGroupHandlers.of(api, groups, topics, context.clock())))
                        .or(() -> Optional.ofNullable(ofShareGroups(api)))
                        .or(() -> Optional.ofNullable(ShareHandlers.ofCoordinator(api, shares.coordinators())))
                        .map(RebalanceProtocols.of(context.values())::guard)
                        .orElse(null);
        };
    }

    private @Nullable ApiHandler<?> ofShareGroups(ApiKey api) {
        return ShareGroupHandlers.of(
                api,
                groups,
                shares.persister(),
                context.peers().brokers(),
                context.config().interBrokerListenerName());
    }

    private ApiHandler<?> findCoordinator() {
        List<CoordinatorKind> coordinators = List.of(
                CoordinatorKind.ofGroups(groups),
                CoordinatorKind.ofTransactions(transactions.transactions()),
                CoordinatorKind.ofShareGroups(shares.coordinators(), ShareKey::isCoordinatorKey));
        Purgatory<String> newTopics = new Purgatory<>(context.loop());
        metadata.addListener(
                (delta, image) -> coordinators.forEach(coordinator -> newTopics.onEvent(coordinator.topic())));
        return new FindCoordinatorHandler(coordinators, metadata::image, topics, newTopics);
    }
}
