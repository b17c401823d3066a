package io.tidemark.broker.api.quorum;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.ResponseFrames;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse;
import io.tidemark.broker.protocol.message.EnvelopeResponse;
import io.tidemark.broker.quorum.ControllerChannel;
import io.tidemark.broker.transport.Peer;
import java.io.IOException;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * Handles a request on a broker's listener that only the controller can decide on. Forwards it in an Envelope request
 * with the client's principal and address (KIP-590), and responds with the controller's response, or with
 * REQUEST_TIMED_OUT if there is none.
 */
final class ForwardingHandler<Q extends ApiMessage> implements ApiHandler<Q> {
    private static final NodeLog LOG = NodeLog.of(ForwardingHandler.class);

    private final ApiKey apiKey;
    private final ControllerChannel channel;
    private final ToLongFunction<Q> timeoutMs;
    private final BiFunction<Q, ErrorCode, ApiMessage> errorAnswer;

    ForwardingHandler(
            ApiKey apiKey,
            ControllerChannel channel,
            ToLongFunction<Q> timeoutMs,
            BiFunction<Q, ErrorCode, ApiMessage> errorAnswer) {
        this.apiKey = apiKey;
        this.channel = channel;
        this.timeoutMs = timeoutMs;
        this.errorAnswer = errorAnswer;
    }

    @Override
    public ApiKey apiKey() {
        return apiKey;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        channel.send(Envelopes.wrap(context, request), timeoutMs.applyAsLong(request), new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                context.respond(unwrap(context, request, (EnvelopeResponse) response));
            }

            @Override
            public void onFailure(IOException cause) {
                LOG.debug("No response from the controller to {}: {}", apiKey, cause.getMessage());
                context.respond(errorResponse(request, context.apiVersion(), ErrorCode.REQUEST_TIMED_OUT));
            }
        });
    }

    /** An error of the envelope itself concerns only the two nodes, so the client does not learn it. */
    private ApiMessage unwrap(RequestContext context, Q request, EnvelopeResponse envelope) {
        byte[] response = envelope.responseData();
        if (response == null) {
            LOG.warn("The controller has refused a forwarded request of {}: {}", apiKey, envelope.errorCode());
            return errorResponse(request, context.apiVersion(), ErrorCode.UNKNOWN_SERVER_ERROR);
        }
        try {
            MessageReader in = new MessageReader(Unpooled.wrappedBuffer(response));
            ResponseFrames.readHeader(in, apiKey, context.apiVersion());
            ApiMessage answer = ResponseFrames.readBody(in, apiKey, context.apiVersion());
            context.throttle(throttleTimeMs(answer));
            return answer;
        } catch (InvalidMessageException e) {
            LOG.warn("The controller has sent a malformed response to {}: {}", apiKey, e.getMessage());
            return errorResponse(request, context.apiVersion(), ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    /** Returns the time by which the controller delays a client that changes topics too fast (KIP-599). */
    private static int throttleTimeMs(ApiMessage response) {
        if (response instanceof CreateTopicsResponse creation) {
            return creation.throttleTimeMs();
        }
        if (response instanceof DeleteTopicsResponse deletion) {
            return deletion.throttleTimeMs();
        }
        return response instanceof CreatePartitionsResponse creation ? creation.throttleTimeMs() : 0;
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, ErrorCode error) {
        return ErrorResponses.inVersion(errorAnswer.apply(request, error), version);
    }
}
