package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The authorizer of the user (KIP-504) for one role of a node. Called on the loop. A failure of it is a
 * {@link RuntimeException} whose message names its class.
 */
public interface AuthorizerPlugin {
    /**
     * Starts the authorizer. It gets no request of a client before the result is complete, in whatever thread.
     *
     * @param interBroker one of the listeners; on a controller, the first
     */
    CompletionStage<?> start(String clusterId, int nodeId, List<Endpoint> listeners, Endpoint interBroker);

    /** Returns true if the ACLs are in the metadata log, as for Kafka's own authorizer; else the plugin keeps them. */
    boolean usesMetadata();

    /** Passes on all ACLs of the metadata log after a change, if the plugin {@link #usesMetadata}. */
    void onAcls(Map<Uuid, Acl> acls);

    /** @param isRequested false if the client has not named the resource, so that a refusal is no event to audit */
    boolean allows(RequestContext client, AclOperation operation, ResourceType type, String name, boolean isRequested);

    /** Returns whether the client may carry out the operation on at least one resource of the type. */
    boolean allowsAny(RequestContext client, AclOperation operation, ResourceType type);

    /** Answers a DescribeAcls, CreateAcls or DeleteAcls request, if the plugin keeps the ACLs. */
    CompletionStage<? extends ApiMessage> answer(RequestContext client, ApiMessage request);
}
