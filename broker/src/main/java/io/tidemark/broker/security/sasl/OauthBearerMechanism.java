package io.tidemark.broker.security.sasl;

import io.tidemark.broker.transport.Authentication.BearerToken;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** OAUTHBEARER (RFC 7628): clients send a token of their issuer, which says who they are. */
record OauthBearerMechanism(TokenCheck tokens) implements SaslMechanism {
    static final String NAME = "OAUTHBEARER";

    /** Separates the parts of the first message: {@code n,a=user,}, {@code auth=Bearer token}, and extensions. */
    private static final String SEPARATOR = "\u0001";

    private static final String BEARER = "auth=bearer ";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public SaslExchange newExchange() {
        return new Exchange();
    }

    private SaslExchange.Login check(String message, long nowMs) throws SaslRefusal {
        List<String> parts = Arrays.asList(message.split(SEPARATOR, -1));
        String header = parts.getFirst();
        String credentials = parts.stream()
                .skip(1)
                .filter(part -> part.toLowerCase(Locale.ROOT).startsWith(BEARER))
                .findFirst()
                .orElse("");
        if (credentials.isEmpty() || !header.startsWith("n,") || !header.endsWith(",")) {
            throw SaslRefusal.ofCredentials("the first message is malformed");
        }
        String text = credentials.substring(BEARER.length()).trim();
        WebToken token = WebToken.parse(text);
        SaslExchange.Login login = tokens.check(token, nowMs);
        if (!header.equals("n,,") && !header.equals("n,a=" + login.user() + ",")) {
            throw SaslRefusal.told("The login asks for the rights of another user than that of the token");
        }
        return new SaslExchange.Login(
                login.user(),
                login.expiresAtMs(),
                false,
                new BearerToken(text, token.claims().getClaimsMap(), login.expiresAtMs()));
    }

    /**
     * The login of one client. The reply to an invalid token is an error in JSON, and the login fails when the client
     * has confirmed it (RFC 7628, section 3.2.3).
     */
    private final class Exchange implements SaslExchange {
        private static final String INVALID = "{\"status\":\"invalid_token\"}";
        private @Nullable String problem;

        @Override
        public Step next(byte[] token, long wallTimeMs) throws SaslRefusal {
            if (problem != null) {
                throw SaslRefusal.told(problem, INVALID);
            }
            try {
                return new Step(new byte[0], check(new String(token, StandardCharsets.UTF_8), wallTimeMs));
            } catch (IllegalArgumentException e) {
                problem = String.valueOf(e.getMessage());
                return new Step(INVALID.getBytes(StandardCharsets.UTF_8), null);
            }
        }
    }
}
