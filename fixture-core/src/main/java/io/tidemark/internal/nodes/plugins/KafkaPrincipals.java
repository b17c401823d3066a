package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.security.PrincipalPlugin;
import io.tidemark.broker.transport.Authentication;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;

/** Lets a node ask a {@link KafkaPrincipalBuilder} (KIP-189). */
final class KafkaPrincipals implements PrincipalPlugin {
    private final KafkaPrincipalBuilder builder;
    private final KafkaPrincipalSerde serde;
    private final String scopeClaim;

    /** @param scopeClaim the claim of an OAuth token that has its scopes */
    KafkaPrincipals(Object plugin, String scopeClaim) {
        this.builder = (KafkaPrincipalBuilder) plugin;
        this.serde = (KafkaPrincipalSerde) plugin;
        this.scopeClaim = scopeClaim;
    }

    @Override
    public Object build(RequestContext request) {
        return PluginCalls.call(builder, () -> {
            KafkaPrincipal built =
                    Objects.requireNonNull(builder.build(contextOf(request)), "it has built no principal");
            if (request.principal().isTokenAuthenticated()) {
                built.tokenAuthenticated(true);
            }
            return built;
        });
    }

    private AuthenticationContext contextOf(RequestContext request) {
        Authentication presented = request.authentication();
        String mechanism = presented.mechanism();
        if (mechanism != null) {
            return new SaslAuthenticationContext(
                    new CompletedLogin(mechanism, request.principal(), presented.token(), scopeClaim),
                    presented.tls() == null ? SecurityProtocol.SASL_PLAINTEXT : SecurityProtocol.SASL_SSL,
                    addressOf(request),
                    request.listenerName(),
                    Optional.ofNullable(presented.tls()));
        }
        return presented.tls() == null
                ? new PlaintextAuthenticationContext(addressOf(request), request.listenerName())
                : new SslAuthenticationContext(presented.tls(), addressOf(request), request.listenerName());
    }

    /** Returns the address of a client. A request from the node's own process has that of loopback. */
    static InetAddress addressOf(RequestContext request) {
        InetSocketAddress address = request.clientAddress();
        return address == null || address.getAddress() == null
                ? InetAddress.getLoopbackAddress()
                : address.getAddress();
    }

    @Override
    public byte[] serialize(Object built) {
        return PluginCalls.call(
                builder,
                () -> Objects.requireNonNull(serde.serialize((KafkaPrincipal) built), "it has written no bytes"));
    }

    @Override
    public Object deserialize(byte[] serialized) {
        return PluginCalls.call(
                builder, () -> Objects.requireNonNull(serde.deserialize(serialized), "it has read no principal"));
    }

    @Override
    public io.tidemark.broker.types.KafkaPrincipal principalOf(Object built) {
        KafkaPrincipal principal = (KafkaPrincipal) built;
        return PluginCalls.call(
                builder,
                () -> new io.tidemark.broker.types.KafkaPrincipal(
                        principal.getPrincipalType(), principal.getName(), principal.tokenAuthenticated()));
    }
}
