package io.tidemark.broker.security.sasl;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.security.token.TokenSecret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The SASL configuration of one listener.
 *
 * @param mechanisms the enabled mechanisms, in the configured order
 * @param failureDelayMs {@code connection.failed.authentication.delay.ms}: the time until a failed login is answered
 * @param maxTokenBytes {@code sasl.server.max.receive.size}: the maximum size of a request before the login
 */
public record SaslSettings(List<Mechanism> mechanisms, long failureDelayMs, int maxTokenBytes) {
    /**
     * An enabled mechanism.
     *
     * @param maxSessionMs {@code connections.max.reauth.ms}: the time after which its clients must log in again; 0 if
     *     only their credentials limit it
     */
    record Mechanism(SaslMechanism logic, long maxSessionMs) {}

    public SaslSettings {
        mechanisms = List.copyOf(mechanisms);
    }

    /**
     * Reads the configs of a listener.
     *
     * @throws InvalidConfigException if a mechanism is not supported or lacks its users
     */
    public static SaslSettings of(ListenerSecurity listener, LoginSources sources) {
        ConfigValues values = listener.values();
        ScramMechanism.Credentials credentials = new MetadataCredentials(
                sources.metadata(), TokenSecret.of(values), sources.pushedMs(), sources.random());
        Map<String, Mechanism> mechanisms = new LinkedHashMap<>();
        for (String name : values.listValue(SecurityConfigs.SASL_ENABLED_MECHANISMS)) {
            mechanisms.put(
                    name,
                    new Mechanism(
                            mechanism(name, listener, credentials, sources),
                            listener.valuesOf(name).longValue(SecurityConfigs.CONNECTIONS_MAX_REAUTH_MS)));
        }
        if (mechanisms.isEmpty()) {
            throw new InvalidConfigException("Listener [" + listener + "] enables no SASL mechanism; set "
                    + SecurityConfigs.SASL_ENABLED_MECHANISMS + ", for example to PLAIN");
        }
        return new SaslSettings(
                new ArrayList<>(mechanisms.values()),
                values.longValue(SecurityConfigs.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS),
                values.intValue(SecurityConfigs.SASL_SERVER_MAX_RECEIVE_SIZE));
    }

    private static SaslMechanism mechanism(
            String name, ListenerSecurity listener, ScramMechanism.Credentials credentials, LoginSources sources) {
        String loginConfig = listener.nameOf(name.toLowerCase(Locale.ROOT) + "." + SecurityConfigs.SASL_JAAS_CONFIG);
        String login = listener.ownValuesOf(name).stringOrNull(SecurityConfigs.SASL_JAAS_CONFIG);
        JaasEntry entry = login == null ? null : JaasEntry.parse(loginConfig, login);
        return switch (name) {
            case PlainMechanism.NAME -> {
                if (entry == null) {
                    throw new InvalidConfigException("Listener [" + listener + "] enables PLAIN but has no users; set "
                            + loginConfig + "=org.apache.kafka.common.security.plain.PlainLoginModule required"
                            + " user_alice=\"secret\";");
                }
                yield PlainMechanism.of(entry);
            }
            case OauthBearerMechanism.NAME -> {
                if (listener.ownValuesOf(name).isGiven(SecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS)) {
                    yield new OauthBearerMechanism(
                            SignedTokenCheck.of(listener, listener.valuesOf(name), sources.keySets()));
                }
                requireNoKeys(listener);
                SortedMap<String, String> options = entry == null ? Collections.emptySortedMap() : entry.options();
                yield new OauthBearerMechanism(UnsecuredTokenCheck.of(loginConfig, options));
            }
            default -> {
                for (ScramHash hash : ScramHash.values()) {
                    if (hash.mechanism().equals(name)) {
                        yield new ScramMechanism(hash, credentials, sources.random());
                    }
                }
                throw new InvalidConfigException("Listener [" + listener + "] enables SASL mechanism [" + name
                        + "], which is not supported; set " + SecurityConfigs.SASL_ENABLED_MECHANISMS
                        + " to PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER, or several of them");
            }
        };
    }

    /** Kafka ignores the keys then, and accepts tokens that anyone can create. */
    private static void requireNoKeys(ListenerSecurity listener) {
        String mechanism = OauthBearerMechanism.NAME;
        if (listener.valuesOf(mechanism).isGiven(SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL)) {
            throw new InvalidConfigException("Listener [" + listener + "] has "
                    + SecurityConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL
                    + " but accepts tokens without a signature; set "
                    + listener.nameOf(mechanism.toLowerCase(Locale.ROOT) + "."
                            + SecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS)
                    + "=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler");
        }
    }

    List<String> names() {
        return mechanisms.stream().map(mechanism -> mechanism.logic().name()).toList();
    }

    @Nullable
    Mechanism mechanism(String name) {
        return mechanisms.stream()
                .filter(mechanism -> mechanism.logic().name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
