package io.tidemark.secrets;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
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

    private static final String SECRET_WORD = "(?:pass(?:word|wd|phrase)|pwd|secret|token|credentials?|authorization"
            + "|(?:access|account|api|encryption|keystore|license|private|secret|signing)[._-]?key"
            + "|jaas[._]config|user[._]info|(?<![a-z])(?:pass|pin|sig))";
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)" + SECRET_WORD + "$");

    /** The group of each form is the secret. Quantifiers are possessive or bounded, since texts can be long. */
    private static final List<Pattern> FORMS = Stream.of(
                    "PRIVATE KEY-----(?<!END [A-Z ]{0,30}-----)((?:[^-]++|-(?!----))++)",
                    "LoginModule\\s++(?:required|requisite|sufficient|optional)\\s++((?:\"[^\"\\n]*+\"|[^;\\n])++)",
                    "://[^\\s:/\"]{0,200}+:(?!\\d++[/?;,])([^\\s\"]{1,500})@",
                    // With these schemes, a name without a password is that of a user or a container.
                    "://(?<!(?:abfs|abfss|wasb|wasbs|ftp|ssh|mysql|postgres|postgresql)://)([^\\s:/?;@\"]{1,500}+)@",
                    "[?&](?:key|code|auth|signature|x-amz-signature)=([^\\s&\"]{16,}+)",
                    "(?:hooks\\.slack\\.com/\\w++|/api/webhooks|/webhookb2)/([^\\s\"]++)",
                    // A JSON Web Token, and tokens whose issuers mark them.
                    "\\b((?-i:eyJ[\\w-]{8,}+\\.[\\w-]{8,}+\\.[\\w-]*+|A[KS]IA[A-Z0-9]{16}\\b"
                            + "|(?:xox[abpr]-|gh[opsu]_|github_pat_|glpat-|[sr]k_(?:live|test)_|AIza)[\\w-]{16,}+))",
                    "\\bbearer ([\\w.~+/-]{20,}+=*+)",
                    "jdbc:oracle:\\w++:[^\\s/@]{1,200}+/(\\S{1,500})@",
                    "authorization\"? ?[=:] ?[\"\\[]?((?:basic|bearer) [^\\s\",\\]]++)",
                    SECRET_WORD + "\"? ?[=:] ?\"((?:[^\"\\\\\\n]++|\\\\.)++)",
                    SECRET_WORD + "'? ?[=:] ?'([^'\\n]++)",
                    SECRET_WORD + "=\\{([^}\\n]++)",
                    SECRET_WORD + "(?:=| = )(?![\"'{\\[])([^\\s,;&)}\\]]++)")
            .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE))
            .toList();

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
        return namesSecret(name)
                || (isKnown
                        ? !hideIn(value).equals(value)
                        : !SWITCH_OR_COUNT.matcher(value).matches());
    }

    static boolean hidesOfConnector(String name, String value, Secrets known) {
        return OF_CONNECT.matcher(name).matches() ? !hideIn(value).equals(value) : hidesSetting(name, value, known);
    }

    private static boolean hidesSetting(String name, String value, Secrets known) {
        return SecretSettings.hasSecret(name, value) || known.isRepeatedIn(name, value);
    }

    static boolean namesSecret(String name) {
        return SECRET_NAME.matcher(name).find();
    }

    /** Returns what is certainly secret in a config, such as the password in its URL. */
    public static List<String> secretsIn(String name, String value) {
        boolean isWhole = !OF_CONNECT.matcher(name).matches() && SecretSettings.isSecret(name, value);
        List<String> found = new ArrayList<>(isWhole ? List.of(value) : List.of());
        String literal = SecretSettings.withoutReferences(value);
        FORMS.forEach(form -> form.matcher(literal).results().forEach(match -> found.add(match.group(1))));
        return found;
    }

    /** Returns what is secret in a setting that a plugin declares as a password. With its name, a short value is known too. */
    public static List<String> secretsInPassword(String name, String value) {
        return SecretSettings.withoutReferences(value).isEmpty()
                ? List.of()
                : List.of(value, Secrets.setting(name, value));
    }

    /** Replaces everything that has the form of a secret. */
    static String hideIn(String text) {
        String shown = text;
        for (Pattern form : FORMS) {
            String before = shown;
            shown = form.matcher(before)
                    .replaceAll(match -> Matcher.quoteReplacement(before.substring(match.start(), match.start(1))
                            + HIDDEN
                            + before.substring(match.end(1), match.end())));
        }
        return shown;
    }
}
