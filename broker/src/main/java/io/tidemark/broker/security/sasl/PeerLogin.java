package io.tidemark.broker.security.sasl;

import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * How this node logs in to other nodes on one of their listeners. Its name and password are options of the login module
 * that also has the listener's users.
 *
 * @param mechanism the name of the SASL mechanism
 * @param exchanges starts a login
 */
public record PeerLogin(String mechanism, Supplier<ClientExchange> exchanges) {
    /**
     * Reads the login from the configs of a listener.
     *
     * @param mechanismConfig the config that has named the mechanism
     * @param wallTimeMs returns the time, which OAuth tokens contain
     * @param random creates nonces
     * @throws InvalidConfigException if the login is missing, or the mechanism is not supported
     */
    public static PeerLogin of(
            ListenerSecurity listener,
            String mechanism,
            String mechanismConfig,
            LongSupplier wallTimeMs,
            RandomGenerator random) {
        String prefix = listener.nameOf(mechanism.toLowerCase(Locale.ROOT) + ".");
        if (listener.ownValuesOf(mechanism).isGiven(SecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS)) {
            throw new InvalidConfigException("Nodes log in to each other on listener [" + listener + "] by " + mechanism
                    + ", but request no signed tokens; set " + mechanismConfig + " to PLAIN or SCRAM-SHA-512");
        }
        JaasEntry login = null;
        String text = listener.ownValuesOf(mechanism).stringOrNull(SecurityConfigs.SASL_JAAS_CONFIG);
        if (text != null) {
            login = JaasEntry.parse(prefix + SecurityConfigs.SASL_JAAS_CONFIG, text);
        }
        if (mechanism.equals(OauthBearerMechanism.NAME)) {
            String user = option(login, "unsecuredLoginStringClaim_sub", prefix);
            return new PeerLogin(mechanism, () -> new Single(token(user, wallTimeMs.getAsLong())));
        }
        if (mechanism.equals(PlainMechanism.NAME)) {
            String message = "\0" + option(login, "username", prefix) + "\0" + option(login, "password", prefix);
            return new PeerLogin(mechanism, () -> new Single(message));
        }
        for (ScramHash hash : ScramHash.values()) {
            if (hash.mechanism().equals(mechanism)) {
                String user = option(login, "username", prefix);
                String password = option(login, "password", prefix);
                return new PeerLogin(
                        mechanism, () -> new ScramClient(hash, user, password, Long.toHexString(random.nextLong())));
            }
        }
        throw new InvalidConfigException("Nodes cannot log in to each other on listener [" + listener + "] by ["
                + mechanism + "]; set " + mechanismConfig
                + " to PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER");
    }

    private static String option(@Nullable JaasEntry login, String name, String prefix) {
        String value = login == null ? null : login.options().get(name);
        if (value == null) {
            throw new InvalidConfigException("Config " + prefix + SecurityConfigs.SASL_JAAS_CONFIG + " has no option ["
                    + name + "], which the login to a node needs; add it to the login module");
        }
        return value;
    }

    private static String token(String user, long nowMs) {
        return "n,,\u0001auth=Bearer " + WebToken.unsecured(user, nowMs) + "\u0001\u0001";
    }

    /** A login by one message. The reply to a wrong token is an error, which the client has to confirm. */
    private record Single(String message) implements ClientExchange {
        @Override
        public byte[] first() {
            return message.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte @Nullable [] next(byte[] reply) {
            return reply.length == 0 ? null : new byte[] {1};
        }
    }
}
