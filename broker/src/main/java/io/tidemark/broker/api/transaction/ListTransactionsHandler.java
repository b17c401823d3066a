package io.tidemark.broker.api.transaction;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.coordinator.CoordinatorAccess;
import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListTransactionsRequest;
import io.tidemark.broker.protocol.message.ListTransactionsResponse;
import io.tidemark.broker.transaction.TransactionCoordinator;
import io.tidemark.broker.transaction.TransactionViews;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Handles ListTransactions requests (KIP-664): returns those transactional ids of this node's coordinators that match
 * the filters.
 */
public final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequest> {
    private final CoordinatorAccess<TransactionCoordinator> transactions;

    public ListTransactionsHandler(CoordinatorAccess<TransactionCoordinator> transactions) {
        this.transactions = transactions;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.LIST_TRANSACTIONS;
    }

    @Override
    public void handle(RequestContext context, ListTransactionsRequest request) {
        String pattern = request.transactionalIdPattern();
        BoundedPattern ids;
        try {
            ids = pattern == null || pattern.isEmpty() ? null : BoundedPattern.ofRe2(pattern);
        } catch (PatternSyntaxException e) {
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.INVALID_REGULAR_EXPRESSION));
            return;
        }
        list(context, request, ids);
    }

    private void list(RequestContext context, ListTransactionsRequest request, @Nullable BoundedPattern ids) {
        transactions.readAll(
                (shard, nowMs) -> shard.list(request, ids, nowMs),
                listed -> context.respond(new ListTransactionsResponse()
                        .setUnknownStateFilters(TransactionViews.unknownStates(request))
                        .setTransactionStates(listed)),
                error -> context.respond(errorResponse(request, context.apiVersion(), error)));
    }

    @Override
    public ListTransactionsResponse errorResponse(ListTransactionsRequest request, short version, ErrorCode error) {
        return new ListTransactionsResponse().setErrorCode(error.code());
    }
}
