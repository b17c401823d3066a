package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.api.BuiltPrincipal;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.access.AuthorizerPlugin;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Uuid;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.jspecify.annotations.Nullable;

/** Lets one role of a node ask an {@link Authorizer} (KIP-504). */
final class KafkaAuthorizer implements AuthorizerPlugin {
    private final Authorizer authorizer;
    private final @Nullable MetadataAcls metadata;
    private final Map<String, SecurityProtocol> protocols = new HashMap<>();

    /** @param usesMetadata true for a {@code ClusterMetadataAuthorizer}, whose jar other authorizers do not need */
    KafkaAuthorizer(Object plugin, boolean usesMetadata) {
        this.authorizer = (Authorizer) plugin;
        this.metadata = usesMetadata ? new MetadataAcls(plugin) : null;
    }

    @Override
    public CompletionStage<?> start(String clusterId, int nodeId, List<Endpoint> listeners, Endpoint interBroker) {
        listeners.forEach(listener -> protocols.put(listener.listener(), protocolOf(listener)));
        ServerInfo info = new ServerInfo(
                new ClusterResource(clusterId),
                nodeId,
                listeners.stream().map(KafkaAuthorizer::endpointOf).toList(),
                endpointOf(interBroker),
                List.of());
        return named(PluginCalls.call(authorizer, () -> {
            CompletableFuture<?>[] ready = authorizer.start(info).values().stream()
                    .map(CompletionStage::toCompletableFuture)
                    .toArray(CompletableFuture<?>[]::new);
            if (metadata != null) {
                metadata.start();
            }
            return CompletableFuture.allOf(ready);
        }));
    }

    private <T> CompletionStage<T> named(CompletionStage<T> stage) {
        CompletableFuture<T> named = new CompletableFuture<>();
        stage.whenComplete((result, failure) -> {
            if (failure == null) {
                named.complete(result);
            } else {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
                named.completeExceptionally(PluginCalls.failed(authorizer, cause == null ? failure : cause));
            }
        });
        return named;
    }

    private static SecurityProtocol protocolOf(Endpoint listener) {
        return SecurityProtocol.forName(listener.securityProtocol().name());
    }

    private static org.apache.kafka.common.Endpoint endpointOf(Endpoint listener) {
        return new org.apache.kafka.common.Endpoint(
                listener.listener(), protocolOf(listener), listener.host(), listener.port());
    }

    @Override
    public boolean usesMetadata() {
        return metadata != null;
    }

    @Override
    public void onAcls(Map<Uuid, Acl> acls) {
        PluginCalls.call(authorizer, () -> {
            Objects.requireNonNull(metadata).update(acls);
            return acls;
        });
    }

    @Override
    public boolean allows(
            RequestContext client, AclOperation operation, ResourceType type, String name, boolean isRequested) {
        return PluginCalls.call(authorizer, () -> {
            ResourcePattern resource = new ResourcePattern(typeOf(type), name, PatternType.LITERAL);
            Action action = new Action(operationOf(operation), resource, 1, true, isRequested);
            return authorizer.authorize(contextOf(client), List.of(action)).getFirst() == AuthorizationResult.ALLOWED;
        });
    }

    @Override
    public boolean allowsAny(RequestContext client, AclOperation operation, ResourceType type) {
        return PluginCalls.call(
                authorizer,
                () -> authorizer.authorizeByResourceType(contextOf(client), operationOf(operation), typeOf(type))
                        == AuthorizationResult.ALLOWED);
    }

    @Override
    public CompletionStage<? extends ApiMessage> answer(RequestContext client, ApiMessage request) {
        try {
            return named(
                    PluginCalls.call(authorizer, () -> AclRequests.answer(authorizer, contextOf(client), request)));
        } catch (IllegalStateException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static org.apache.kafka.common.acl.AclOperation operationOf(AclOperation operation) {
        return org.apache.kafka.common.acl.AclOperation.fromCode(operation.code());
    }

    private static org.apache.kafka.common.resource.ResourceType typeOf(ResourceType type) {
        return org.apache.kafka.common.resource.ResourceType.fromCode(type.code());
    }

    private AuthorizableRequestContext contextOf(RequestContext client) {
        BuiltPrincipal built = client.builtPrincipal();
        io.tidemark.broker.types.KafkaPrincipal plain = client.principal();
        return new Request(
                client.listenerName(),
                protocols.getOrDefault(client.listenerName(), SecurityProtocol.PLAINTEXT),
                built != null && built.original() instanceof KafkaPrincipal original
                        ? original
                        : new KafkaPrincipal(plain.type(), plain.name(), plain.isTokenAuthenticated()),
                KafkaPrincipals.addressOf(client),
                client.apiKey().id(),
                client.apiVersion(),
                Objects.requireNonNullElse(client.clientId(), ""),
                client.correlationId());
    }

    private record Request(
            String listenerName,
            SecurityProtocol securityProtocol,
            KafkaPrincipal principal,
            InetAddress clientAddress,
            int requestType,
            int requestVersion,
            String clientId,
            int correlationId)
            implements AuthorizableRequestContext {}

    private record ServerInfo(
            ClusterResource clusterResource,
            int brokerId,
            Collection<org.apache.kafka.common.Endpoint> endpoints,
            org.apache.kafka.common.Endpoint interBrokerEndpoint,
            Collection<String> earlyStartListeners)
            implements AuthorizerServerInfo {}
}
