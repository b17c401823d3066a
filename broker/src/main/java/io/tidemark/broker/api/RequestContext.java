package io.tidemark.broker.api;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.transport.Authentication;
import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.Uuid;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request in progress, with its header, its connection and the means to respond. On the node's loop only. */
public interface RequestContext {
    ApiKey apiKey();

    short apiVersion();

    int correlationId();

    /** The client id in the request, or null. */
    @Nullable
    String clientId();

    /** The authenticated principal of the client. */
    KafkaPrincipal principal();

    /** Returns what the client has presented on its connection. */
    default Authentication authentication() {
        return Authentication.NONE;
    }

    /** Returns the principal as a builder of the user has made it; null without one. */
    default @Nullable BuiltPrincipal builtPrincipal() {
        return null;
    }

    /**
     * Returns whether the client may read a topic that the request does not name, such as one that an earlier request
     * has added to a session.
     */
    default boolean mayRead(Uuid topicId) {
        return true;
    }

    /**
     * Returns whether the client may carry out an operation on a resource that only the handler knows. Always true
     * without an authorizer.
     */
    default boolean may(AclOperation operation, ResourceType type, String name) {
        return true;
    }

    /** Returns whether a broker has received the request and forwarded it to this node (KIP-590). */
    default boolean isForwarded() {
        return false;
    }

    /** The listener on which the request arrived. */
    String listenerName();

    /** The client's address, or null if the network has none. */
    @Nullable
    InetSocketAddress clientAddress();

    /** Returns the software of the client, as the client has named it on this connection. */
    default ClientSoftware clientSoftware() {
        return ClientSoftware.UNKNOWN;
    }

    /** Sets what {@link #clientSoftware} returns for later requests on the same connection. */
    default void identify(ClientSoftware software) {}

    /** Returns whether the client's connection is open. A response to a closed connection is dropped. */
    boolean isConnectionOpen();

    /** Returns whether the client or its operating system has closed the connection, and not this node. */
    default boolean isClosedByClient() {
        return false;
    }

    /** Returns whether the client can be heard over the connection: it is open, and no fault holds back its data. */
    default boolean isClientReachable() {
        return isConnectionOpen();
    }

    /**
     * Reports that the client has sent another request on the same connection while this one waits for its response.
     * The next request is served after this one.
     *
     * @param arrived called at most once, perhaps before this method returns, with the frame of the next request
     */
    default void onNextRequest(Consumer<ByteBuf> arrived) {}

    /**
     * Delays the next request on the connection by this time after the response (KIP-219). The longest time counts. Has no
     * effect on requests from this process.
     */
    default void throttle(long timeMs) {}

    /**
     * Reports the end of the connection on which this request arrived, to free what belongs to the connection.
     *
     * @param action called once, on the loop, when the connection is closed; never for requests without a connection
     */
    default void onDisconnect(Runnable action) {}

    /** Reports that the request has waited for a slow disk until now. That counts as its {@code LocalTimeMs}. */
    default void onDiskWaitEnded() {}

    /** Sends the response. Exactly one of respond, respondNothing and closeConnection must be called, once. */
    void respond(ApiMessage response);

    /** Ends the request without a response, as for a produce with acks=0. */
    void respondNothing();

    /** Ends the request by closing its connection, for errors that no response can report. */
    void closeConnection();
}
