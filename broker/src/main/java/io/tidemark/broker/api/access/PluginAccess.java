package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.acl.Verdict;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metadata.RetainedRecords;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Uuid;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Asks the authorizer of the user, whose failures fail a request and never the node. On the loop only. */
public final class PluginAccess {
    private static final NodeLog LOG = NodeLog.of(PluginAccess.class);
    private static final Set<ApiKey> OF_ACLS = EnumSet.of(ApiKey.DESCRIBE_ACLS, ApiKey.CREATE_ACLS, ApiKey.DELETE_ACLS);
    private static final Verdict ALLOWED = new Verdict(true, "the class in authorizer.class.name allows it");
    private static final Verdict DENIED = new Verdict(false, "the class in authorizer.class.name denies it");

    private final AuthorizerPlugin plugin;
    private final Loop loop;
    private RetainedRecords known = RetainedRecords.EMPTY;
    private boolean isReady;

    public PluginAccess(AuthorizerPlugin plugin, Loop loop) {
        this.plugin = plugin;
        this.loop = loop;
    }

    /** Starts the authorizer, and calls one of the two on the loop. */
    public void start(
            String clusterId,
            int nodeId,
            List<Endpoint> listeners,
            String interBrokerName,
            Runnable onReady,
            Consumer<Throwable> onFailure) {
        Endpoint interBroker = listeners.stream()
                .filter(listener -> listener.listener().equals(interBrokerName))
                .findFirst()
                .orElse(listeners.getFirst());
        plugin.start(clusterId, nodeId, listeners, interBroker)
                .whenComplete((nothing, failure) -> loop.execute(() -> {
                    if (failure == null) {
                        isReady = true;
                        onReady.run();
                    } else {
                        onFailure.accept(failure);
                    }
                }));
    }

    boolean isReady() {
        return isReady;
    }

    Rights rightsOf(RequestContext client) {
        return new Rights() {
            private boolean hasFailed;

            @Override
            public Verdict decide(AclOperation operation, ResourceType type, String name, boolean isRequested) {
                return ask(() -> plugin.allows(client, operation, type, name, isRequested));
            }

            @Override
            public boolean allowsAny(AclOperation operation, ResourceType type) {
                return ask(() -> plugin.allowsAny(client, operation, type)).isAllowed();
            }

            private Verdict ask(BooleanSupplier question) {
                try {
                    return question.getAsBoolean() ? ALLOWED : DENIED;
                } catch (RuntimeException e) {
                    if (!hasFailed) {
                        LOG.warn("{}", e.getMessage(), e);
                    }
                    hasFailed = true;
                    return new Verdict(false, String.valueOf(e.getMessage()));
                }
            }

            @Override
            public boolean hasFailed() {
                return hasFailed;
            }
        };
    }

    /** Passes on the ACLs of the metadata if they may have changed. After a failure, the next request tries again. */
    boolean update(RetainedRecords current) {
        if (current == known || !plugin.usesMetadata()) {
            return true;
        }
        Map<Uuid, Acl> acls = new LinkedHashMap<>();
        current.accessControlEntries().forEach(entry -> acls.put(entry.id(), Acl.of(entry)));
        try {
            plugin.onAcls(acls);
            known = current;
            return true;
        } catch (RuntimeException e) {
            LOG.warn("{}", e.getMessage(), e);
            return false;
        }
    }

    /** Returns a handler that lets the plugin answer requests for the ACLs that it keeps, else the same handler. */
    <Q extends ApiMessage> ApiHandler<Q> serving(ApiHandler<Q> standard) {
        if (plugin.usesMetadata() || !OF_ACLS.contains(standard.apiKey())) {
            return standard;
        }
        return new ForwardingHandler<>(standard) {
            @Override
            public void handle(RequestContext context, Q request) {
                plugin.answer(context, request)
                        .whenComplete((response, failure) -> loop.execute(() -> {
                            if (failure == null) {
                                context.respond(response);
                            } else {
                                LOG.warn("Cannot answer {}", apiKey(), failure);
                                context.respond(
                                        errorResponse(request, context.apiVersion(), ErrorCode.UNKNOWN_SERVER_ERROR));
                            }
                        }));
            }
        };
    }
}
