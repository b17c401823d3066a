package io.tidemark.broker.api.quota;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.fetch.FetchSessions;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;

/** Measures the requests to another handler. */
final class MeasuredHandler<Q extends ApiMessage> extends ForwardingHandler<Q> {
    private final QuotaControl control;

    MeasuredHandler(QuotaControl control, ApiHandler<Q> handler) {
        super(handler);
        this.control = control;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        if (control.isFree(context, request)) {
            handler.handle(context, request);
            return;
        }
        MeasuredRequest measured = control.measure(context);
        if (request instanceof ProduceRequest produce) {
            measured.setProducedBytes(bytes(produce));
        } else if (request instanceof FetchRequest fetch && measured.hasFetchQuota()) {
            // A delayed client gets an empty response, after which a session would miss what was left out.
            if (!FetchSessions.leaveSession(fetch)) {
                // The session began before the client had a quota. The client starts again without one.
                context.respond(new FetchResponse().setErrorCode(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code()));
                return;
            }
            fetch.setMaxBytes(Math.min(fetch.maxBytes(), measured.mostFetchedBytes()));
        }
        handler.handle(measured, request);
        measured.onHandled();
    }

    private static long bytes(ProduceRequest request) {
        return request.topicData().stream()
                .flatMap(topic -> topic.partitionData().stream())
                .mapToLong(partition ->
                        partition.records() == null ? 0 : partition.records().sizeInBytes())
                .sum();
    }
}
