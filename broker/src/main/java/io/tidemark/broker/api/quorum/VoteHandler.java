package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.VoteRequest;
import io.tidemark.broker.protocol.message.VoteResponse;
import io.tidemark.broker.quorum.QuorumController;
import java.util.List;

/** Handles Vote requests on a controller's listener: another voter requests a vote or a pre-vote. */
final class VoteHandler implements ApiHandler<VoteRequest> {
    private final QuorumController node;

    VoteHandler(QuorumController node) {
        this.node = node;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.VOTE;
    }

    @Override
    public void handle(RequestContext context, VoteRequest request) {
        node.quorumRequests()
                .vote(
                        request,
                        response -> context.respond(
                                context.apiVersion() == 0 ? response.setNodeEndpoints(List.of()) : response));
    }

    @Override
    public ApiMessage errorResponse(VoteRequest request, short version, ErrorCode error) {
        return new VoteResponse().setErrorCode(error.code());
    }
}
