package io.tidemark.broker.api.transaction;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.transaction.TransactionCoordinator;
import io.tidemark.broker.transaction.TransactionSettings;
import io.tidemark.broker.transaction.markers.MarkerSender;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of the transaction coordinator's APIs. */
public final class TransactionHandlers {
    private TransactionHandlers() {}

    /** Returns a new handler, or null for another API. */
    public static @Nullable ApiHandler<?> of(
            ApiKey api,
            CoordinatorAccess<TransactionCoordinator> transactions,
            ProducerDecisions decisions,
            TransactionSettings settings,
            MarkerSender markers,
            CoordinatorAccess<GroupCoordinator> groups) {
        return switch (api) {
            case INIT_PRODUCER_ID -> new InitProducerIdHandler(decisions, settings);
            case ADD_PARTITIONS_TO_TXN -> new AddPartitionsToTxnHandler(transactions);
            case ADD_OFFSETS_TO_TXN -> new AddOffsetsToTxnHandler(transactions, groups);
            case END_TXN -> new EndTxnHandler(decisions);
            case DESCRIBE_TRANSACTIONS -> new DescribeTransactionsHandler(transactions, markers);
            case LIST_TRANSACTIONS -> new ListTransactionsHandler(transactions);
            default -> null;
        };
    }
}
