package io.tidemark.broker.api;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the handler of an API at its first request, so that a node loads no class of an API that nobody uses. */
final class LazyHandler<Q extends ApiMessage> implements ApiHandler<Q> {
    private final ApiKey apiKey;
    private final Function<ApiKey, ApiHandler<?>> factory;
    private @Nullable ApiHandler<Q> handler;

    LazyHandler(ApiKey apiKey, Function<ApiKey, ApiHandler<?>> factory) {
        this.apiKey = apiKey;
        this.factory = factory;
    }

    @Override
    public ApiKey apiKey() {
        return apiKey;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        handler().handle(context, request);
    }

    @Override
    public boolean hasResponse(Q request) {
        return handler().hasResponse(request);
    }

    @Override
    public ApiMessage errorResponse(Q request, short version, ErrorCode error) {
        return handler().errorResponse(request, version, error);
    }

    /** The cast is safe because the API key determines the type of the requests. */
    @SuppressWarnings("unchecked")
    private ApiHandler<Q> handler() {
        if (handler == null) {
            handler = (ApiHandler<Q>) factory.apply(apiKey);
        }
        return handler;
    }
}
