package io.tidemark.secrets;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Decides what a secret is. As in Kafka's DescribeConfigs, the value of a node is hidden if its config is a password or is
 * unknown. Connectors and remote stores keep their settings, except for those that {@link SecretSettings} recognizes. In
 * other values and in free text, a secret is recognized by its form.
 */
public final class SecretRule {
    /** Replaces a secret. It is valid in JSON, in URLs and as Base64. */
    public static final String HIDDEN = "hidden";

    private static final Pattern SWITCH_OR_COUNT = Pattern.compile("|true|false|-?\\d{1,5}");

    private static final Pattern OF_FIXTURE = Pattern.compile("tidemark\\.(?!plugin\\.).+");
    private static final Pattern OF_REMOTE_STORE = Pattern.compile("(rsm|rlmm)\\.config\\..+");

    /** These name classes and topics, which stay also if a password has the same text. */
    private static final Pattern OF_CONNECT = Pattern.compile("name|(connector|task)\\.class|topics?|topics\\.regex"
            + "|(key|value|header)\\.converter|(transforms|predicates)(\\.[^.]+\\.(type|predicate))?"
            + "|errors\\.(tolerance|deadletterqueue\\.topic\\.name)|exactly\\.once\\.support|transaction\\.boundary"
            + "|offsets\\.storage\\.topic");

    private SecretRule() {}

    /** Returns true if the value of a broker's or controller's config must not be shown. */
    public static boolean hidesOfNode(String name, String value, Secrets known) {
        if (OF_REMOTE_STORE.matcher(name).matches()) {
            return hidesSetting(name, value, known);
        }
        ConfigKey key = BrokerConfigs.DEFINITION.key(name.replaceFirst("^listener\\.name\\.[^.]+\\.", ""));
        return (key != null && key.isSensitive())
                || hides(name, value, key != null || OF_FIXTURE.matcher(name).matches());
    }

    /** Returns true if the value of a dynamic config must not be shown. Only brokers accept unknown ones. */
    public static boolean hides(ConfigRecord config) {
        return hides(config, Secrets.UNKNOWN);
    }

    static boolean hides(ConfigRecord config, Secrets known) {
        String value = Objects.requireNonNullElse(config.value(), "");
        return config.resourceType() == ConfigResource.BROKER
                ? hidesOfNode(config.name(), value, known)
                : hides(config.name(), value, true);
    }

    private static boolean hides(String name, String value, boolean isKnown) {
        return new SecretName(name).isCredential()
                || (isKnown
                        ? SecretForms.IN_SETTING.changes(value)
                        : !SWITCH_OR_COUNT.matcher(value).matches());
    }

    static boolean hidesOfConnector(String name, String value, Secrets known) {
        return OF_CONNECT.matcher(name).matches()
                ? SecretForms.IN_SETTING.changes(value)
                : hidesSetting(name, value, known);
    }

    private static boolean hidesSetting(String name, String value, Secrets known) {
        return SecretSettings.hasSecret(name, value) || known.isRepeatedIn(name, value);
    }

    /** Returns true if a report says only that a field, a header or a column differs. A doubt is enough for that. */
    public static boolean hidesField(String path) {
        return new SecretName(path).mayBeSecret();
    }

    /** Returns true if what is stored under a key or a path must not be shown, as under {@code user:7:password}. */
    public static boolean hidesUnder(String key) {
        return new SecretName(key).hasConfidentialPart();
    }

    /** Returns what is certainly secret in a config, such as the password in its URL. */
    public static List<String> secretsIn(String name, String value) {
        boolean isWhole = !OF_CONNECT.matcher(name).matches() && SecretSettings.isSecret(name, value);
        List<String> found = new ArrayList<>(isWhole ? List.of(value) : List.of());
        String literal = SecretSettings.withoutReferences(value);
        SecretForms.IN_SETTING
                .find(literal)
                .forEach(secret -> found.add(literal.substring(secret.start(), secret.end())));
        return found;
    }

    /** Returns what is secret in a setting that a plugin declares as a password. With its name, a short value is known too. */
    public static List<String> secretsInPassword(String name, String value) {
        return SecretSettings.withoutReferences(value).isEmpty()
                ? List.of()
                : List.of(value, Secrets.setting(name, value));
    }
}
