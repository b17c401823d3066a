package io.tidemark.broker.api.access;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;

/** Checks requests against the ACLs before another handler serves them. */
final class GuardedHandler<Q extends ApiMessage> extends ForwardingHandler<Q> {
    private final AccessControl access;
    private final AccessRule<Q> rule;

    GuardedHandler(AccessControl access, ApiHandler<Q> handler, AccessRule<Q> rule) {
        super(handler);
        this.access = access;
        this.rule = rule;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        if (access.isUnlimited(context)) {
            handler.handle(context, request);
            return;
        }
        if (!access.isReady()) {
            // Kafka does not accept connections yet. In both cases, the client tries again.
            context.closeConnection();
            return;
        }
        // Prepared now, because the check removes parts of the request.
        ApiMessage ifUndecided = access.mayFail() && handler.hasResponse(request)
                ? handler.errorResponse(request, context.apiVersion(), ErrorCode.UNKNOWN_SERVER_ERROR)
                : null;
        Check<Q> check = new Check<>(handler, access.client(context), request, context.apiVersion());
        rule.apply(check);
        if (check.client().isUndecided()) {
            if (ifUndecided == null) {
                context.closeConnection();
            } else {
                context.respond(ifUndecided);
            }
        } else if (check.refusal() != ErrorCode.NONE) {
            refuse(context, request, check.refusal());
        } else if (!check.isEmptied()) {
            handler.handle(new GuardedRequest(context, check), request);
        } else if (handler.hasResponse(request)) {
            context.respond(check.completed(apiKey().newResponse()));
        } else {
            context.closeConnection();
        }
    }

    private void refuse(RequestContext context, Q request, ErrorCode error) {
        if (handler.hasResponse(request)) {
            context.respond(handler.errorResponse(request, context.apiVersion(), error));
        } else {
            context.closeConnection();
        }
    }
}
