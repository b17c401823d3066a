package io.tidemark.internal.content.secrets;

import java.util.regex.Pattern;

/**
 * Recognizes the secrets among settings whose types the fixture does not know: those of connectors and remote stores. An
 * opened recording needs all the others. The patterns for names match their words, in lower case and joined by dots.
 */
final class SecretSettings {
    /** The user chooses this part of a name, as in {@code transforms.maskPassword.replacement}. */
    private static final Pattern ALIAS = Pattern.compile("^(transforms|predicates|topic\\.creation)\\.[^.]++\\.");

    /** The last word of a setting that is about a secret without being one, such as {@code oauth2.token.url}. */
    private static final Pattern DESCRIBES = Pattern.compile("\\.(algorithm|alias|arn|bucket|class|classes|collection"
            + "|columns?|database|db|dir|directory|enabled?|endpoint|fields?|file|format|host|index|location|method|mode|ms"
            + "|name|path|policy|prefix|property|provider|queue|region|schema|scope|seconds|source|strategy|stream|table"
            + "|timeout|topics?|type|uri|url|count|interval|length|lifetime|retries|size|ttl|version)\\.$");

    /** Whoever knows the address of a webhook may call it. */
    private static final Pattern WEBHOOK = Pattern.compile("\\.web\\.?hook\\.(url|uri|endpoint|path)\\.$");

    private static final Pattern NO_SECRET = Pattern.compile("(?i)|true|false|none");
    private static final Pattern WAY_TO_LOG_IN = Pattern.compile("(?i)basic|bearer|digest|oauth2?|requested|required");
    private static final Pattern SECRET_HEADER = Pattern.compile(
            "(?i)(auth|authorization|cookie|key|password|secret|signature|token)\"?\\s*+[:=]\\s*+[^\\s,|]");

    /** A config provider replaces this in the worker (KIP-297). */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[\\w.-]++:[^}]{0,1000}+}");

    private static final Pattern HEX = Pattern.compile("\\p{XDigit}{32,}+");
    private static final Pattern BASE64 = Pattern.compile("(?=.*[A-Z])(?=.*[a-z])\\p{Alnum}[\\w+/-]{23,}+={0,2}");
    private static final Pattern CHANGE_OF_KIND = Pattern.compile("[a-z](?=[A-Z])|[a-zA-Z](?=\\d)|\\d(?=[a-zA-Z])");

    private SecretSettings() {}

    /** Returns true if a value is a secret, or has one in it. */
    static boolean hasSecret(String name, String value) {
        String literal = withoutReferences(value);
        return isSecret(name, value)
                || SecretForms.IN_SETTING.changes(literal)
                || (wordsOf(name).contains(".header")
                        && SECRET_HEADER.matcher(literal).find());
    }

    /** Returns true if the whole of a value is a secret. */
    static boolean isSecret(String name, String value) {
        String words = wordsOf(name);
        if (NO_SECRET.matcher(withoutReferences(value)).matches()) {
            return false;
        }
        if (DESCRIBES.matcher(words).find()) {
            return WEBHOOK.matcher(words).find();
        }
        return new SecretName(words).isOfSetting()
                || (words.endsWith(".auth.") && !WAY_TO_LOG_IN.matcher(value).matches())
                || (!words.endsWith(".id.") && looksGenerated(value));
    }

    static String withoutReferences(String value) {
        return REFERENCE.matcher(value).replaceAll("");
    }

    /** In random text, the kind of character changes about every second time, and in names far less often. */
    private static boolean looksGenerated(String value) {
        return (HEX.matcher(value).matches() || BASE64.matcher(value).matches())
                && CHANGE_OF_KIND.matcher(value).results().count() * 4 >= value.length();
    }

    private static String wordsOf(String name) {
        return SecretName.wordsOf(ALIAS.matcher(name).replaceFirst(""));
    }
}
