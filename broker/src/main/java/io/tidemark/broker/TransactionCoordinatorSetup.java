package io.tidemark.broker;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.api.transaction.ControllerProducerIds;
import io.tidemark.broker.api.transaction.ProducerDecisions;
import io.tidemark.broker.api.transaction.TransactionCompletion;
import io.tidemark.broker.api.transaction.TransactionEffects;
import io.tidemark.broker.api.transaction.TransactionHandlers;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.coordinator.runtime.ProducerIds;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.transaction.TransactionRecordTypes;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.replication.HostedPartitions;
import io.tidemark.broker.transaction.TransactionCoordinator;
import io.tidemark.broker.transaction.TransactionSettings;
import io.tidemark.broker.transaction.TransactionVersion;
import io.tidemark.broker.transaction.markers.MarkerSender;
import io.tidemark.broker.types.InternalTopics;
import org.jspecify.annotations.Nullable;

/** Creates a broker's transaction coordinator, with its marker sender and its source of producer ids. */
final class TransactionCoordinatorSetup {
    private final CoordinatorAccess<TransactionCoordinator> transactions;
    private final MarkerSender markers;
    private final TransactionSettings settings;
    private final ProducerDecisions decisions;

    TransactionCoordinatorSetup(NodeContext context, HostedPartitions partitions, BrokerQuorum quorum) {
        ConfigValues values = context.values();
        this.settings = TransactionSettings.of(values);
        CoordinatorSetup setup = new CoordinatorSetup(
                InternalTopics.TRANSACTION_STATE,
                TransactionRecordTypes.INSTANCE,
                values.intValue(BrokerConfigs.TRANSACTION_STATE_LOG_NUM_PARTITIONS),
                values.longValue(BrokerConfigs.REQUEST_TIMEOUT_MS),
                values.intValue(BrokerConfigs.TRANSACTION_STATE_LOG_LOAD_BUFFER_SIZE),
                CompressionType.NONE.id());
        this.transactions = setup.create(
                context,
                partitions,
                quorum.metadata(),
                partition -> new TransactionCoordinator(settings, () -> finalizedVersion(quorum)));
        this.decisions = new ProducerDecisions(transactions, producerIds(context, quorum));
        this.markers = new MarkerSender(
                context.peers().brokers(),
                context.loop(),
                context.config().interBrokerListenerName(),
                quorum.metadata()::image,
                new TransactionCompletion(transactions));
        quorum.metadata().addListener(markers);
        transactions.runtime().start(new TransactionEffects(decisions, markers));
    }

    /** Returns a new handler, or null for another API. */
    @Nullable
    ApiHandler<?> handler(ApiKey api, CoordinatorAccess<GroupCoordinator> groups) {
        return TransactionHandlers.of(api, transactions, decisions, settings, markers, groups);
    }

    private static TransactionVersion finalizedVersion(BrokerQuorum quorum) {
        return TransactionVersion.ofLevel(quorum.metadata().image().featureLevel(TransactionVersion.FEATURE));
    }

    private static ProducerIds producerIds(NodeContext context, BrokerQuorum quorum) {
        ConfigValues values = context.values();
        ControllerProducerIds source = new ControllerProducerIds(
                quorum.controllerChannel(),
                context.config().nodeId(),
                quorum.lifecycle()::brokerEpoch,
                requestTimeoutMs(values));
        return new ProducerIds(
                source,
                context.loop(),
                requestTimeoutMs(values),
                values.longValue(BrokerConfigs.CONTROLLER_QUORUM_RETRY_BACKOFF_MS));
    }

    private static long requestTimeoutMs(ConfigValues values) {
        return values.longValue(BrokerConfigs.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS);
    }

    CoordinatorAccess<TransactionCoordinator> transactions() {
        return transactions;
    }

    void close() {
        markers.close();
    }
}
