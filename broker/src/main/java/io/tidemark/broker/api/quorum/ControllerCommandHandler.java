package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.controller.Controller;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.quorum.QuorumController;
import java.util.function.BiFunction;

/**
 * Handles the requests on a controller's listener that the active controller decides on. Responds when the decision is
 * committed. The response is NOT_CONTROLLER if this node is not the active controller, or no longer is when the
 * decision would be committed.
 */
final class ControllerCommandHandler<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q> {
    private final ApiKey apiKey;
    private final QuorumController node;
    private final Decision<Q, R> decision;
    private final BiFunction<Q, ErrorCode, ApiMessage> errorAnswer;
    private final ForVersion<R> forVersion;

    ControllerCommandHandler(
            ApiKey apiKey,
            QuorumController node,
            Decision<Q, R> decision,
            BiFunction<Q, ErrorCode, ApiMessage> errorAnswer) {
        this(apiKey, node, decision, errorAnswer, (response, version) -> response);
    }

    /**
     * Creates the handler.
     *
     * @param forVersion converts the controller's response for clients of the request's version
     */
    ControllerCommandHandler(
            ApiKey apiKey,
            QuorumController node,
            Decision<Q, R> decision,
            BiFunction<Q, ErrorCode, ApiMessage> errorAnswer,
            ForVersion<R> forVersion) {
        this.apiKey = apiKey;
        this.node = node;
        this.decision = decision;
        this.errorAnswer = errorAnswer;
        this.forVersion = forVersion;
    }

    /** The controller's decision on a request. */
    @FunctionalInterface
    interface Decision<Q, R> {
        CommandResult<ApiMessage, R> decide(Controller controller, Q request, Call call);
    }

    /**
     * Who has sent a request, and when it is decided on.
     *
     * @param nowMs the monotonic time
     */
    record Call(RequestContext context, long nowMs) {}

    /** Converts a response for clients of a version. */
    @FunctionalInterface
    interface ForVersion<R> {
        R apply(R response, short version);
    }

    @Override
    public ApiKey apiKey() {
        return apiKey;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        boolean taken = node.submit(
                (controller, nowMs) -> decision.decide(controller, request, new Call(context, nowMs)),
                response -> context.respond(forVersion.apply(response, context.apiVersion())),
                () -> context.respond(notController(context, request)));
        if (!taken) {
            context.respond(notController(context, request));
        }
    }

    /** The envelope of a forwarded request carries this error, whatever the version inside it. */
    private ApiMessage notController(RequestContext context, Q request) {
        return context.isForwarded()
                ? errorAnswer.apply(request, ErrorCode.NOT_CONTROLLER)
                : errorResponse(request, context.apiVersion(), ErrorCode.NOT_CONTROLLER);
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, ErrorCode error) {
        return ErrorResponses.inVersion(errorAnswer.apply(request, error), version);
    }
}
