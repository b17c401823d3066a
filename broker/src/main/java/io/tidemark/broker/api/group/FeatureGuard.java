package io.tidemark.broker.api.group;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.function.Supplier;

/** Refuses the requests of a group protocol while the level of its feature is 0. */
final class FeatureGuard<Q extends ApiMessage> extends ForwardingHandler<Q> {
    private final String feature;
    private final Supplier<MetadataImage> metadata;

    FeatureGuard(String feature, Supplier<MetadataImage> metadata, ApiHandler<Q> handler) {
        super(handler);
        this.feature = feature;
        this.metadata = metadata;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        if (metadata.get().featureLevel(feature) == 0) {
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.UNSUPPORTED_VERSION));
        } else {
            handler.handle(context, request);
        }
    }
}
