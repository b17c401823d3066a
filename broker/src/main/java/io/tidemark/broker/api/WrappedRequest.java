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

/** A request whose subclass changes how it is answered. Everything else is that of the original request. */
public abstract class WrappedRequest implements RequestContext {
    private final RequestContext original;

    protected WrappedRequest(RequestContext original) {
        this.original = original;
    }

    @Override
    public final ApiKey apiKey() {
        return original.apiKey();
    }

    @Override
    public final short apiVersion() {
        return original.apiVersion();
    }

    @Override
    public final int correlationId() {
        return original.correlationId();
    }

    @Override
    public final @Nullable String clientId() {
        return original.clientId();
    }

    @Override
    public KafkaPrincipal principal() {
        return original.principal();
    }

    @Override
    public @Nullable BuiltPrincipal builtPrincipal() {
        return original.builtPrincipal();
    }

    @Override
    public Authentication authentication() {
        return original.authentication();
    }

    @Override
    public boolean mayRead(Uuid topicId) {
        return original.mayRead(topicId);
    }

    @Override
    public boolean may(AclOperation operation, ResourceType type, String name) {
        return original.may(operation, type, name);
    }

    @Override
    public final boolean isForwarded() {
        return original.isForwarded();
    }

    @Override
    public final String listenerName() {
        return original.listenerName();
    }

    @Override
    public final @Nullable InetSocketAddress clientAddress() {
        return original.clientAddress();
    }

    @Override
    public final ClientSoftware clientSoftware() {
        return original.clientSoftware();
    }

    @Override
    public final void identify(ClientSoftware software) {
        original.identify(software);
    }

    @Override
    public final boolean isConnectionOpen() {
        return original.isConnectionOpen();
    }

    @Override
    public final boolean isClosedByClient() {
        return original.isClosedByClient();
    }

    @Override
    public final boolean isClientReachable() {
        return original.isClientReachable();
    }

    @Override
    public final void onNextRequest(Consumer<ByteBuf> arrived) {
        original.onNextRequest(arrived);
    }

    @Override
    public final void onDisconnect(Runnable action) {
        original.onDisconnect(action);
    }

    @Override
    public final void throttle(long timeMs) {
        original.throttle(timeMs);
    }

    @Override
    public final void onDiskWaitEnded() {
        original.onDiskWaitEnded();
    }

    @Override
    public void respond(ApiMessage response) {
        original.respond(response);
    }

    @Override
    public void respondNothing() {
        original.respondNothing();
    }

    @Override
    public final void closeConnection() {
        original.closeConnection();
    }
}
