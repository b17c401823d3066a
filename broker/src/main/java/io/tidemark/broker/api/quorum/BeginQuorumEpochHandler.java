package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.BeginQuorumEpochRequest;
import io.tidemark.broker.protocol.message.BeginQuorumEpochResponse;
import io.tidemark.broker.quorum.QuorumController;
import java.util.List;

/** Handles BeginQuorumEpoch requests on a controller's listener: another voter has become leader. */
final class BeginQuorumEpochHandler implements ApiHandler<BeginQuorumEpochRequest> {
    private final QuorumController node;

    BeginQuorumEpochHandler(QuorumController node) {
        this.node = node;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.BEGIN_QUORUM_EPOCH;
    }

    @Override
    public void handle(RequestContext context, BeginQuorumEpochRequest request) {
        node.quorumRequests()
                .begin(
                        request,
                        response -> context.respond(
                                context.apiVersion() == 0 ? response.setNodeEndpoints(List.of()) : response));
    }

    @Override
    public ApiMessage errorResponse(BeginQuorumEpochRequest request, short version, ErrorCode error) {
        return new BeginQuorumEpochResponse().setErrorCode(error.code());
    }
}
