package io.tidemark.broker;

import io.tidemark.broker.BrokerConfig.ListenerConfig;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.access.AccessControl;
import io.tidemark.broker.api.access.AuthorizerPlugin;
import io.tidemark.broker.api.access.PluginAccess;
import io.tidemark.broker.api.quorum.EnvelopeHandler;
import io.tidemark.broker.api.quota.QuotaControl;
import io.tidemark.broker.api.security.PrincipalHandler;
import io.tidemark.broker.api.security.PrincipalPlugin;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.SecurityProtocol;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What each request to a node passes before its handler: the principal builder, the quotas and the authorizer. */
final class NodeGuards {
    /**
     * The principal of requests from this process. Every authorizer must allow it everything, as a super user. No client
     * can have it, because the principals of clients have the type User.
     */
    static final KafkaPrincipal IN_PROCESS = new KafkaPrincipal("InProcess", "tidemark");

    private final BrokerConfig config;
    private final NodePlugins plugins;
    private final QuotaControl quotas;
    private final String nodesListener;
    private final Set<KafkaPrincipal> superUsers;
    private final @Nullable PluginAccess pluginOfBroker;
    private final @Nullable PluginAccess pluginOfController;
    private final @Nullable AccessControl ofBroker;
    private final @Nullable AccessControl ofController;

    NodeGuards(
            BrokerConfig config,
            NodePlugins plugins,
            QuotaControl quotas,
            Loop loop,
            Supplier<MetadataImage> brokerImage,
            Supplier<MetadataImage> controllerImage) {
        this.config = config;
        this.plugins = plugins;
        this.quotas = quotas;
        this.nodesListener = unprotectedListener(config);
        this.pluginOfBroker = access(plugins.brokerAuthorizer(), loop);
        this.pluginOfController = access(plugins.controllerAuthorizer(), loop);
        if (AccessControl.isEnabled(config.values())) {
            superUsers = AccessControl.superUsers(config.values());
            ofBroker = AccessControl.ofBroker(config.values(), IN_PROCESS, nodesListener, brokerImage, pluginOfBroker);
            ofController = AccessControl.ofController(config.values(), IN_PROCESS, controllerImage, pluginOfController);
        } else {
            superUsers = Set.of();
            ofBroker = null;
            ofController = null;
        }
    }

    private static @Nullable PluginAccess access(@Nullable AuthorizerPlugin plugin, Loop loop) {
        return plugin == null ? null : new PluginAccess(plugin, loop);
    }

    /**
     * Returns the listener between brokers if clients have another one and nodes do not log in on it, else an empty
     * name.
     */
    private static String unprotectedListener(BrokerConfig config) {
        String interBroker = config.interBrokerListenerName();
        boolean clientsHaveAnother = config.listeners().stream()
                .map(ListenerConfig::name)
                .anyMatch(name -> !name.equals(interBroker)
                        && !config.controllerListenerNames().contains(name));
        return clientsHaveAnother && config.securityProtocol(interBroker) == SecurityProtocol.PLAINTEXT
                ? interBroker
                : "";
    }

    ApiHandler<?> guardOnBroker(ApiHandler<?> handler) {
        if (ofBroker == null && !plugins.hasPrincipalBuilder()) {
            return quotas.guard(handler);
        }
        boolean forwards = EnvelopeHandler.isForwarded(handler.apiKey());
        ApiHandler<?> checked =
                ofBroker == null ? handler : forwards ? ofBroker.trust(handler) : ofBroker.guard(handler);
        return named(quotas.guard(checked), forwards);
    }

    ApiHandler<?> guardOnController(ApiHandler<?> handler) {
        return named(ofController == null ? handler : ofController.guard(handler), false);
    }

    private ApiHandler<?> named(ApiHandler<?> handler, boolean forwards) {
        return plugins.hasPrincipalBuilder() ? new PrincipalHandler<>(handler, this::builderFor, forwards) : handler;
    }

    /**
     * Nodes that have all rights keep their principals, so that a builder for the clients of an application cannot lock
     * them out. Others need the name that the builder gives them.
     */
    private @Nullable PrincipalPlugin builderFor(RequestContext request) {
        String listener = request.listenerName();
        KafkaPrincipal principal = request.principal();
        if (request.isForwarded()) {
            return plugins.principalBuilder(listener);
        }
        boolean isNode = principal.equals(IN_PROCESS)
                || listener.equals(nodesListener)
                || (config.controllerListenerNames().contains(listener)
                        && ((ofController == null && principal.equals(KafkaPrincipal.ANONYMOUS))
                                || superUsers.contains(principal)));
        boolean isBeforeLogin = config.securityProtocol(listener).hasLogin()
                && request.authentication().mechanism() == null;
        return isNode || isBeforeLogin ? null : plugins.principalBuilder(listener);
    }

    /**
     * Starts the authorizers of the user.
     *
     * @return the task to run when the roles have started. It calls {@code onStarted} when the authorizers are ready too
     */
    Runnable start(
            String clusterId,
            List<Endpoint> brokerListeners,
            List<Endpoint> controllerListeners,
            Runnable onStarted,
            Consumer<Throwable> onFailure) {
        int[] missing = {1};
        Runnable onReady = () -> {
            missing[0]--;
            if (missing[0] == 0) {
                onStarted.run();
            }
        };
        String interBroker = config.interBrokerListenerName();
        if (pluginOfController != null) {
            missing[0]++;
            pluginOfController.start(clusterId, config.nodeId(), controllerListeners, interBroker, onReady, onFailure);
        }
        if (pluginOfBroker != null) {
            missing[0]++;
            pluginOfBroker.start(clusterId, config.nodeId(), brokerListeners, interBroker, onReady, onFailure);
        }
        return onReady;
    }
}
