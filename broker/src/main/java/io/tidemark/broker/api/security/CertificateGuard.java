package io.tidemark.broker.api.security;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.WrappedRequest;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Refuses IncrementalAlterConfigs requests with which this broker could not load its own certificates, or would cordon a
 * log directory that it does not have. The controller, which decides on the rest, has no access to the files.
 */
public final class CertificateGuard extends ForwardingHandler<IncrementalAlterConfigsRequest> {
    private static final byte DELETE = 1;

    private final ConfigResource self;
    private final CertificateCheck certificates;
    private final Supplier<MetadataImage> metadata;

    public CertificateGuard(
            int nodeId,
            ApiHandler<IncrementalAlterConfigsRequest> handler,
            CertificateCheck certificates,
            Supplier<MetadataImage> metadata) {
        super(handler);
        this.self = ConfigResource.broker(nodeId);
        this.certificates = certificates;
        this.metadata = metadata;
    }

    @Override
    public void handle(RequestContext context, IncrementalAlterConfigsRequest request) {
        for (AlterConfigsResource resource : request.resources()) {
            if (new ConfigResource(resource.resourceType(), resource.resourceName()).equals(self)
                    && resource.configs().stream()
                            .anyMatch(config -> config.name().contains(".ssl.")
                                    || config.name().equals(BrokerConfigs.CORDONED_LOG_DIRS))) {
                certificates.check(changed(resource), problem -> {
                    if (problem == null) {
                        handler.handle(context, request);
                    } else {
                        handleOthers(context, request, resource, problem);
                    }
                });
                return;
            }
        }
        handler.handle(context, request);
    }

    private SortedMap<String, String> changed(AlterConfigsResource resource) {
        SortedMap<String, String> configs = new TreeMap<>(metadata.get().configsOf(self));
        resource.configs().forEach(config -> {
            String value = config.value();
            if (config.configOperation() == DELETE || value == null) {
                configs.remove(config.name());
            } else {
                configs.put(config.name(), value);
            }
        });
        return configs;
    }

    /** Passes on the rest of the request, and adds the refused resource to the response. */
    private void handleOthers(
            RequestContext context,
            IncrementalAlterConfigsRequest request,
            AlterConfigsResource refused,
            String problem) {
        List<AlterConfigsResource> others = new ArrayList<>(request.resources());
        others.remove(refused);
        request.setResources(others);
        AlterConfigsResourceResponse error = new AlterConfigsResourceResponse()
                .setResourceType(refused.resourceType())
                .setResourceName(refused.resourceName())
                .setErrorCode(ErrorCode.INVALID_REQUEST.code())
                .setErrorMessage(problem);
        if (others.isEmpty()) {
            context.respond(new IncrementalAlterConfigsResponse().setResponses(List.of(error)));
            return;
        }
        handler.handle(
                new WrappedRequest(context) {
                    @Override
                    public void respond(ApiMessage response) {
                        IncrementalAlterConfigsResponse answer = (IncrementalAlterConfigsResponse) response;
                        List<AlterConfigsResourceResponse> all = new ArrayList<>(answer.responses());
                        all.add(error);
                        super.respond(answer.setResponses(all));
                    }
                },
                request);
    }
}
