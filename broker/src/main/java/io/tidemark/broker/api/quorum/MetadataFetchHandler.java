package io.tidemark.broker.api.quorum;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.quorum.QuorumController;

/** Handles Fetch requests on a controller's listener: voters and brokers fetch the metadata log. */
final class MetadataFetchHandler implements ApiHandler<FetchRequest> {

    private final QuorumController node;

    MetadataFetchHandler(QuorumController node) {
        this.node = node;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.FETCH;
    }

    @Override
    public void handle(RequestContext context, FetchRequest request) {
        node.fetch(request, context.apiVersion(), context::respond);
    }

    @Override
    public ApiMessage errorResponse(FetchRequest request, short version, ErrorCode error) {
        return new FetchResponse().setErrorCode(error.code());
    }
}
