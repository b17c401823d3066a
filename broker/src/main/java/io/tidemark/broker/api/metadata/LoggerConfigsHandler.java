package io.tidemark.broker.api.metadata;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.PartlyAnswered;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles the part of an IncrementalAlterConfigs request that changes the levels of this node's loggers. Passes all
 * other resources to the handler for configs in the metadata.
 */
public final class LoggerConfigsHandler implements ApiHandler<IncrementalAlterConfigsRequest> {
    private final NodeLoggers loggers;
    private final ApiHandler<IncrementalAlterConfigsRequest> others;

    public LoggerConfigsHandler(NodeLoggers loggers, ApiHandler<IncrementalAlterConfigsRequest> others) {
        this.loggers = loggers;
        this.others = others;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.INCREMENTAL_ALTER_CONFIGS;
    }

    @Override
    public void handle(RequestContext context, IncrementalAlterConfigsRequest request) {
        List<AlterConfigsResource> remaining = new ArrayList<>();
        List<AlterConfigsResourceResponse> results = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            if (resource.resourceType() == ConfigResource.BROKER_LOGGER && !isRepeated(resource, request)) {
                results.add(loggers.alter(resource, request.validateOnly()));
            } else {
                remaining.add(resource);
            }
        }
        if (results.isEmpty()) {
            others.handle(context, request);
        } else if (remaining.isEmpty()) {
            context.respond(new IncrementalAlterConfigsResponse().setResponses(results));
        } else {
            others.handle(
                    new PartlyAnswered<>(context, IncrementalAlterConfigsResponse.class, response -> {
                        results.addAll(response.responses());
                        response.setResponses(results);
                    }),
                    request.setResources(remaining));
        }
    }

    /** The controller refuses a repeated resource of any type. */
    private static boolean isRepeated(AlterConfigsResource resource, IncrementalAlterConfigsRequest request) {
        return request.resources().stream()
                        .filter(other -> other.resourceType() == resource.resourceType()
                                && other.resourceName().equals(resource.resourceName()))
                        .count()
                > 1;
    }

    @Override
    public ApiMessage errorResponse(IncrementalAlterConfigsRequest request, short version, ErrorCode error) {
        return others.errorResponse(request, version, error);
    }
}
