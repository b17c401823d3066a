package io.tidemark.broker.api.access;

import static io.tidemark.broker.acl.AclOperation.ALTER_CONFIGS;
import static io.tidemark.broker.acl.AclOperation.DESCRIBE_CONFIGS;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.AlterConfigsResponse;
import io.tidemark.broker.protocol.message.DescribeConfigsRequest;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;

/**
 * The rules of the APIs for configs. Those of topics and groups need a right on the topic or group, all others one on
 * the cluster.
 */
final class ConfigRules {
    private ConfigRules() {}

    static void addTo(AccessRules rules) {
        rules.add(
                ApiKey.DESCRIBE_CONFIGS,
                (Check<DescribeConfigsRequest> check) -> check.keep(
                        new Part<>(
                                DescribeConfigsRequest::resources,
                                DescribeConfigsRequest::setResources,
                                DescribeConfigsResponse::results,
                                DescribeConfigsResponse::setResults),
                        resource -> refusal(
                                check.client(), DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName())));
        rules.add(
                ApiKey.ALTER_CONFIGS,
                (Check<AlterConfigsRequest> check) -> check.keep(
                        new Part<>(
                                AlterConfigsRequest::resources,
                                AlterConfigsRequest::setResources,
                                AlterConfigsResponse::responses,
                                AlterConfigsResponse::setResponses),
                        resource -> refusal(
                                check.client(), ALTER_CONFIGS, resource.resourceType(), resource.resourceName())));
        rules.add(ApiKey.INCREMENTAL_ALTER_CONFIGS, ConfigRules::alterOnBroker);
    }

    /** A broker changes its loggers and loads new certificates itself. The controller checks all other resources. */
    private static void alterOnBroker(Check<IncrementalAlterConfigsRequest> check) {
        check.keep(alteredResources(), resource -> {
            byte type = resource.resourceType();
            return type == ConfigResource.BROKER_LOGGER || type == ConfigResource.BROKER
                    ? refusal(check.client(), ALTER_CONFIGS, type, resource.resourceName())
                    : ErrorCode.NONE;
        });
    }

    /** As in Kafka, the loggers of a controller need the right of a node. */
    static void alterOnController(Check<IncrementalAlterConfigsRequest> check) {
        check.keep(alteredResources(), resource -> {
            byte type = resource.resourceType();
            AclOperation needed = type == ConfigResource.BROKER_LOGGER ? AclOperation.CLUSTER_ACTION : ALTER_CONFIGS;
            return refusal(check.client(), needed, type, resource.resourceName());
        });
    }

    private static Part<
                    IncrementalAlterConfigsRequest,
                    IncrementalAlterConfigsRequest.AlterConfigsResource,
                    IncrementalAlterConfigsResponse,
                    IncrementalAlterConfigsResponse.AlterConfigsResourceResponse>
            alteredResources() {
        return new Part<>(
                IncrementalAlterConfigsRequest::resources,
                IncrementalAlterConfigsRequest::setResources,
                IncrementalAlterConfigsResponse::responses,
                IncrementalAlterConfigsResponse::setResponses);
    }

    private static ErrorCode refusal(Client client, AclOperation operation, byte configType, String name) {
        ResourceType type = switch (configType) {
            case ConfigResource.TOPIC -> ResourceType.TOPIC;
            case ConfigResource.GROUP -> ResourceType.GROUP;
            default -> ResourceType.CLUSTER;
        };
        return client.refusal(operation, type, type == ResourceType.CLUSTER ? ResourceType.CLUSTER_NAME : name);
    }
}
