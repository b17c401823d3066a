package io.tidemark.internal.content.secrets;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** The fields of a header or a variable that is written as an object. */
    static final List<String> NAMES_OF_PAIRS = List.of("name", "key", "Name", "Key");

    static final List<String> VALUES_OF_PAIRS = List.of("value", "values", "Value", "Values");

    /** The key of a record, also as that of a further record of an input. */
    private static final Pattern OF_RECORD_KEY = Pattern.compile("^(?:\\d++\\.)?key(?=$|[.\\[])");

    private static final Pattern LONG_RUN = Pattern.compile("\\p{Alnum}{8,}+");
    private static final Pattern WORDS_AND_COUNT = Pattern.compile("[a-z]*+(?:[A-Z][a-z]{2,}+)*+\\d*+");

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
        int start = path.lastIndexOf('.') + 1;
        // The fields around it do not say what kind of code a field has.
        return SecretName.of(path.substring(0, start)).mayBeSecret()
                || (SecretName.of(path).mayBeSecret() && !isOrdinaryCode(path, start));
    }

    /** Returns the same for a part of a record, whose key is no secret. A column with that name may be one. */
    public static boolean hidesFieldOfRecord(String path) {
        return hidesField(OF_RECORD_KEY.matcher(path).replaceFirst(""));
    }

    private static boolean isOrdinaryCode(String path, int start) {
        SecretName field = SecretName.of(path.substring(start));
        return field.mayBeSecret() && !field.withoutOrdinaryCode().mayBeSecret();
    }

    /** Returns true if the name of a difference leaves out the value of a field. Tests contain these names, so this may never change. */
    public static boolean hidesInDifference(String path) {
        return SecretName.of(path).mayBeSecret();
    }

    /**
     * Returns true if a value is that of a pair with the name of a secret, as in <code>{"name": "X-Api-Key", "value": "x"}</code>.
     *
     * @param fields the values of a record or a request, by their paths
     * @param index which of the values at the path
     */
    public static boolean hidesInPair(Map<String, List<String>> fields, String path, int index) {
        int start = path.lastIndexOf('.') + 1;
        return start > 0
                && VALUES_OF_PAIRS.contains(path.substring(start).replace("[]", ""))
                && NAMES_OF_PAIRS.stream()
                        .map(name -> fields.getOrDefault(path.substring(0, start) + name, List.of()))
                        // Without a name for each value, it is unknown which belong together.
                        .flatMap(names -> names.size()
                                                == fields.getOrDefault(path, List.of())
                                                        .size()
                                        && !path.endsWith("[]")
                                ? Stream.of(names.get(index))
                                : names.stream())
                        .anyMatch(name -> SecretName.of(name).isConfidential());
    }

    /** Returns true if a text has a long run of letters and digits that is no word, number or counted name. */
    static boolean looksRandom(String text) {
        return LONG_RUN.matcher(text)
                .results()
                .anyMatch(run -> !WORDS_AND_COUNT.matcher(run.group()).matches());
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
