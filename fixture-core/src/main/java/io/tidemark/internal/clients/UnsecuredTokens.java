package io.tidemark.internal.clients;

import io.tidemark.broker.security.sasl.WebToken;
import io.tidemark.internal.support.names.MissingLibraries;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * Creates the unsecured tokens (KIP-255) of the fixture's clients in a project without Jackson, which Kafka's own handler
 * needs. The settings for applications never name this class, because they may be used in another JVM.
 *
 * <pre>{@code
 * settings.put("sasl.login.callback.handler.class", UnsecuredTokens.class);
 * }</pre>
 */
public final class UnsecuredTokens implements AuthenticateCallbackHandler {
    private static final String HANDLER = "sasl.login.callback.handler.class";
    private static final String SUBJECT = "unsecuredLoginStringClaim_sub";
    private static final Pattern ONLY_SUBJECT =
            Pattern.compile("\\S+\\.OAuthBearerLoginModule required " + SUBJECT + "=\"(?:[^\"\\\\]|\\\\.)*+\";");

    private volatile String user = "";

    private record Token(String value, String principalName, Long startTimeMs, long lifetimeMs)
            implements OAuthBearerToken {
        @Override
        public Set<String> scope() {
            return Set.of();
        }
    }

    /** Names this handler in the settings of a client, if it is needed and the login asks for no other claims. */
    public static void addTo(Map<String, Object> settings) {
        if (ONLY_SUBJECT
                        .matcher(String.valueOf(settings.get("sasl.jaas.config")))
                        .matches()
                && MissingLibraries.ofProject().lacksJackson()) {
            settings.putIfAbsent(HANDLER, UnsecuredTokens.class);
        }
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> logins) {
        user = String.valueOf(logins.getFirst().getOptions().get(SUBJECT));
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof OAuthBearerTokenCallback request)) {
                throw new UnsupportedCallbackException(callback);
            }
            long issuedMs = System.currentTimeMillis() / 1000 * 1000;
            request.token(new Token(
                    WebToken.unsecured(user, issuedMs), user, issuedMs, issuedMs + WebToken.LIFETIME_SECONDS * 1000));
        }
    }

    @Override
    public void close() {}
}
