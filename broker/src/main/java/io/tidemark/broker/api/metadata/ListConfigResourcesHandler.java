package io.tidemark.broker.api.metadata;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ListConfigResourcesRequest;
import io.tidemark.broker.protocol.message.ListConfigResourcesResponse;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Handles ListConfigResources requests: returns the names of the resources that can have configs (KIP-1142). Version 0
 * returns client metrics subscriptions only (KIP-714).
 */
public final class ListConfigResourcesHandler implements ApiHandler<ListConfigResourcesRequest> {
    private static final List<Byte> TYPES = List.of(
            ConfigResource.GROUP,
            ConfigResource.CLIENT_METRICS,
            ConfigResource.BROKER_LOGGER,
            ConfigResource.BROKER,
            ConfigResource.TOPIC);

    private static final List<Byte> TYPES_OF_VERSION_0 = List.of(ConfigResource.CLIENT_METRICS);

    private final Supplier<MetadataImage> metadata;

    public ListConfigResourcesHandler(Supplier<MetadataImage> metadata) {
        this.metadata = metadata;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.LIST_CONFIG_RESOURCES;
    }

    @Override
    public void handle(RequestContext context, ListConfigResourcesRequest request) {
        List<Byte> supported = context.apiVersion() == 0 ? TYPES_OF_VERSION_0 : TYPES;
        List<Byte> wanted = request.resourceTypes().isEmpty() ? supported : request.resourceTypes();
        if (!supported.containsAll(wanted)) {
            context.respond(errorResponse(request, context.apiVersion(), ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        ListConfigResourcesResponse response = new ListConfigResourcesResponse();
        ClusterView view = new ClusterView(metadata.get(), context.listenerName());
        for (byte type : TYPES) {
            if (wanted.contains(type)) {
                names(type, view)
                        .forEach(name -> response.configResources()
                                .add(new ListConfigResourcesResponse.ConfigResource()
                                        .setResourceType(type)
                                        .setResourceName(name)));
            }
        }
        context.respond(response);
    }

    /** Groups and client metrics subscriptions exist here only if they have configs. */
    private static Collection<String> names(byte type, ClusterView view) {
        return switch (type) {
            case ConfigResource.TOPIC -> view.image().topics().byName().keySet();
            case ConfigResource.BROKER, ConfigResource.BROKER_LOGGER ->
                view.nodes().stream()
                        .map(node -> Integer.toString(node.broker().id()))
                        .toList();
            default ->
                view.image().configs().keySet().stream()
                        .filter(resource -> resource.type() == type)
                        .map(ConfigResource::name)
                        .sorted()
                        .toList();
        };
    }

    @Override
    public ListConfigResourcesResponse errorResponse(
            ListConfigResourcesRequest request, short version, ErrorCode error) {
        return new ListConfigResourcesResponse().setErrorCode(error.code());
    }
}
