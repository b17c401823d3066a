package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.EndQuorumEpochRequest;
import io.tidemark.broker.protocol.message.EndQuorumEpochResponse;
import io.tidemark.broker.quorum.QuorumController;
import java.util.List;

/** Handles EndQuorumEpoch requests on a controller's listener: another voter has resigned as leader. */
final class EndQuorumEpochHandler implements ApiHandler<EndQuorumEpochRequest> {
    private final QuorumController node;

    EndQuorumEpochHandler(QuorumController node) {
        this.node = node;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.END_QUORUM_EPOCH;
    }

    @Override
    public void handle(RequestContext context, EndQuorumEpochRequest request) {
        node.quorumRequests()
                .end(
                        request,
                        context.apiVersion(),
                        response -> context.respond(
                                context.apiVersion() == 0 ? response.setNodeEndpoints(List.of()) : response));
    }

    @Override
    public ApiMessage errorResponse(EndQuorumEpochRequest request, short version, ErrorCode error) {
        return new EndQuorumEpochResponse().setErrorCode(error.code());
    }
}
