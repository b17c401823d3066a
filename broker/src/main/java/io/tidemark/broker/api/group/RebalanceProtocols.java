package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;

/**
 * The group protocols that {@code group.coordinator.rebalance.protocols} enables (KIP-848). Share groups do not depend on
 * it, and the classic protocol is always enabled.
 */
public record RebalanceProtocols(List<String> enabled) {
    public static RebalanceProtocols of(ConfigValues values) {
        return new RebalanceProtocols(values.listValue("group.coordinator.rebalance.protocols"));
    }

    /** Returns a handler that refuses every request if the API belongs to a disabled protocol, else the same handler. */
    public ApiHandler<?> guard(ApiHandler<?> handler) {
        boolean isEnabled = switch (handler.apiKey()) {
            case CONSUMER_GROUP_HEARTBEAT, CONSUMER_GROUP_DESCRIBE -> enabled.contains("consumer");
            case STREAMS_GROUP_HEARTBEAT, STREAMS_GROUP_DESCRIBE -> enabled.contains("streams");
            default -> true;
        };
        return isEnabled ? handler : new Refusing<>(handler);
    }

    private static final class Refusing<Q extends ApiMessage> extends ForwardingHandler<Q> {
        Refusing(ApiHandler<Q> handler) {
            super(handler);
        }

        @Override
        public void handle(RequestContext context, Q request) {
            context.respond(handler.errorResponse(request, context.apiVersion(), ErrorCode.UNSUPPORTED_VERSION));
        }
    }
}
