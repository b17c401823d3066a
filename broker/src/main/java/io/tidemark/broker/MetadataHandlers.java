package io.tidemark.broker;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestRouter;
import io.tidemark.broker.api.access.AccessControl;
import io.tidemark.broker.api.metadata.ApiVersionsHandler;
import io.tidemark.broker.api.metadata.DescribeAclsHandler;
import io.tidemark.broker.api.metadata.DescribeClusterHandler;
import io.tidemark.broker.api.metadata.DescribeConfigsHandler;
import io.tidemark.broker.api.metadata.DescribeTopicPartitionsHandler;
import io.tidemark.broker.api.metadata.ListConfigResourcesHandler;
import io.tidemark.broker.api.metadata.LoggerConfigsHandler;
import io.tidemark.broker.api.metadata.MetadataHandler;
import io.tidemark.broker.api.metadata.NodeLoggers;
import io.tidemark.broker.api.metadata.TopicAutoCreation;
import io.tidemark.broker.api.quorum.ForwardedApis;
import io.tidemark.broker.api.quota.DescribeClientQuotasHandler;
import io.tidemark.broker.api.security.CertificateCheck;
import io.tidemark.broker.api.security.CertificateGuard;
import io.tidemark.broker.api.security.DescribeDelegationTokenHandler;
import io.tidemark.broker.api.security.DescribeUserScramCredentialsHandler;
import io.tidemark.broker.api.security.LoginHandlers;
import io.tidemark.broker.api.telemetry.GetTelemetrySubscriptionsHandler;
import io.tidemark.broker.api.telemetry.PushTelemetryHandler;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.controller.EffectiveConfigs;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.quorum.BrokerQuorum;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.telemetry.ClientTelemetry;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of a broker's APIs that answer from its metadata, or that it forwards to the controller. */
final class MetadataHandlers {
    private final NodeContext context;
    private final BrokerQuorum quorum;
    private final RequestRouter router;
    private final TopicAutoCreation topics;
    private final CertificateCheck certificates;
    private @Nullable ClientTelemetry telemetry;

    MetadataHandlers(
            NodeContext context,
            BrokerQuorum quorum,
            RequestRouter router,
            TopicAutoCreation topics,
            CertificateCheck certificates) {
        this.context = context;
        this.quorum = quorum;
        this.router = router;
        this.topics = topics;
        this.certificates = certificates;
    }

    /** Returns a new handler, or null for another API. */
    @Nullable
    ApiHandler<?> of(ApiKey api) {
        int nodeId = context.config().nodeId();
        String clusterId = context.quorum().clusterId();
        MetadataSource metadata = quorum.metadata();
        NodeLoggers loggers = new NodeLoggers(nodeId, context.host().logLevels());
        return switch (api) {
            case API_VERSIONS ->
                new ApiVersionsHandler(
                                nodeId,
                                clusterId,
                                router::handlers,
                                metadata::image,
                                ControllerFeatures.supported(context.values()),
                                quorum::kraftVersion)
                        .limitedTo(ControllerFeatures.olderRelease(context.values()));
            case METADATA -> new MetadataHandler(clusterId, metadata, topics, context.random());
            case DESCRIBE_CLUSTER -> DescribeClusterHandler.ofBrokers(clusterId, metadata::image, context.random());
            case DESCRIBE_CONFIGS ->
                new DescribeConfigsHandler(
                        nodeId, new EffectiveConfigs(nodeId, context.values()), metadata::image, loggers);
            case LIST_CONFIG_RESOURCES -> new ListConfigResourcesHandler(metadata::image);
            case DESCRIBE_TOPIC_PARTITIONS -> new DescribeTopicPartitionsHandler(metadata, context.values());
            case DESCRIBE_CLIENT_QUOTAS -> new DescribeClientQuotasHandler(metadata::image);
            case DESCRIBE_ACLS -> new DescribeAclsHandler(metadata::image, AccessControl.isEnabled(context.values()));
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> new DescribeUserScramCredentialsHandler(metadata::image);
            case DESCRIBE_DELEGATION_TOKEN -> new DescribeDelegationTokenHandler(metadata::image, context.values());
            case GET_TELEMETRY_SUBSCRIPTIONS ->
                new GetTelemetrySubscriptionsHandler(telemetry(), metadata::image, context.clock(), context.random());
            case PUSH_TELEMETRY ->
                new PushTelemetryHandler(
                        telemetry(),
                        metadata::image,
                        context.clock(),
                        context.environment().telemetryReceiver(context.config().nodeId()));
            case INCREMENTAL_ALTER_CONFIGS ->
                new LoggerConfigsHandler(
                        loggers,
                        new CertificateGuard(
                                nodeId,
                                ForwardedApis.alterConfigs(quorum.controllerChannel()),
                                this::checkOwnConfigs,
                                metadata::image));
            case SASL_HANDSHAKE, SASL_AUTHENTICATE -> LoginHandlers.of(api);
            default -> ForwardedApis.handler(api, quorum.controllerChannel());
        };
    }

    private void checkOwnConfigs(Map<String, String> configs, Consumer<@Nullable String> onChecked) {
        List<String> cordoned = Stream.of(configs.getOrDefault(BrokerConfigs.CORDONED_LOG_DIRS, "")
                        .split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
        String problem = CordonedDirectories.problem(cordoned, context.values());
        if (problem == null || !context.values().definition().has(BrokerConfigs.CORDONED_LOG_DIRS)) {
            certificates.check(configs, onChecked);
        } else {
            context.loop().execute(() -> onChecked.accept(problem));
        }
    }

    private ClientTelemetry telemetry() {
        if (telemetry == null) {
            telemetry = new ClientTelemetry(context.values().intValue(BrokerConfigs.TELEMETRY_MAX_BYTES));
        }
        return telemetry;
    }
}
