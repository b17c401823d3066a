package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.transport.Authentication.BearerToken;
import io.tidemark.broker.types.KafkaPrincipal;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.jspecify.annotations.Nullable;

/** A login that a node has checked, in the form in which Kafka shows it to a principal builder. */
record CompletedLogin(
        String mechanism, KafkaPrincipal user, @Nullable BearerToken token, String scopeClaim) implements SaslServer {
    @Override
    public String getMechanismName() {
        return mechanism;
    }

    @Override
    public String getAuthorizationID() {
        return user.name();
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
        return switch (name) {
            case "OAUTHBEARER.token" -> token == null ? null : new Token(token, user.name(), scopeClaim);
            case "tokenauth" -> user.isTokenAuthenticated() ? "true" : null;
            default -> null;
        };
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public byte[] evaluateResponse(byte[] response) {
        throw new IllegalStateException("The login is complete");
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) {
        throw new IllegalStateException(mechanism + " has no security layer");
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) {
        throw new IllegalStateException(mechanism + " has no security layer");
    }

    @Override
    public void dispose() {}

    private record Token(BearerToken accepted, String principalName, String scopeClaim) implements OAuthBearerToken {
        @Override
        public String value() {
            return accepted.value();
        }

        @Override
        public Set<String> scope() {
            Object claim = accepted.claims().get(scopeClaim);
            Stream<?> scopes = claim instanceof Collection<?> several
                    ? several.stream()
                    : claim instanceof String text ? Stream.of(text.split(" ", -1)) : Stream.empty();
            return scopes.map(scope -> String.valueOf(scope).strip())
                    .filter(scope -> !scope.isEmpty())
                    .collect(Collectors.toUnmodifiableSet());
        }

        @Override
        public long lifetimeMs() {
            return accepted.expiresAtMs();
        }

        @Override
        public @Nullable Long startTimeMs() {
            return accepted.claims().get("iat") instanceof Number seconds
                    ? Math.round(seconds.doubleValue() * 1000)
                    : null;
        }
    }
}
