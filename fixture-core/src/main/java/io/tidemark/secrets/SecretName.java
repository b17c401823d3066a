package io.tidemark.secrets;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Tells from its words whether a name is that of a secret. The less is lost by hiding a value, the more words count.
 * The patterns match the words of a name, in lower case and between dots.
 */
final class SecretName {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^a-zA-Z]++|(?<=[a-z])(?=[A-Z])");

    private static final String PASSWORD = "pass(word|wd|phrase|code)(\\.(hash|confirmation))?|pwd|secret"
            + "|(access|account|api|auth|encryption|keystore|license|master|private|secret|signing|subscription)\\.?key"
            + "|jaas\\.config|\\.user\\.info";

    /** Sentences have these words too, as in "invalid token: it has expired". */
    private static final String CREDENTIAL = PASSWORD + "|token|credentials?|authorization|\\.(pass|pw|pin|sig)";

    private static final String CONFIDENTIAL =
            CREDENTIAL + "|\\.(auth|cookie|jsessionid|jwt|hmac|signature|salt|otp|cv[cv]|ssn|pan|card\\.number)";

    /** In the setting of a plugin, these count wherever they stand. */
    private static final String OF_SETTING = "pass(word|wd|phrase|code)|secret|credential"
            + "|\\.(pass|pw|pwd|pin|sig|signature|salt|hmac|token|cookie|authorization|jaas|license|webhook|user\\.?info)\\."
            + "|\\.(access|account|admin|api|app|application|auth|cipher|client|consumer|crypto|customer|data|(de|en)cryption"
            + "|integration|keystore|master|private|sas|service|session|shared|signing|ssl|subscription|tls|write)"
            + "\\.?keys?\\.((id|json|pem|base|value|content|data)\\.)?$";

    private static final Pattern ENDS_AS_PASSWORD = Pattern.compile("(" + PASSWORD + ")\\.$");
    private static final Pattern ENDS_AS_CREDENTIAL = Pattern.compile("(" + CREDENTIAL + ")\\.$");
    private static final Pattern ENDS_AS_CONFIDENTIAL =
            Pattern.compile("(" + CONFIDENTIAL + "|(" + PASSWORD + ")s)\\.$");
    private static final Pattern HAS_CONFIDENTIAL = Pattern.compile("(" + CONFIDENTIAL + ")s?\\.");
    private static final Pattern SETTING = Pattern.compile(OF_SETTING);
    private static final Pattern DOUBTFUL = Pattern.compile("passw|token|apikey|\\.(key|hash|code|card)\\.");

    private final String words;

    SecretName(CharSequence name) {
        words = wordsOf(name);
    }

    static String wordsOf(CharSequence name) {
        return BETWEEN_WORDS.matcher("." + name + ".").replaceAll(".").toLowerCase(Locale.ROOT);
    }

    boolean isPassword() {
        return ENDS_AS_PASSWORD.matcher(words).find();
    }

    boolean isCredential() {
        return ENDS_AS_CREDENTIAL.matcher(words).find();
    }

    boolean isConfidential() {
        return ENDS_AS_CONFIDENTIAL.matcher(words).find();
    }

    boolean hasConfidentialPart() {
        return HAS_CONFIDENTIAL.matcher(words).find();
    }

    boolean mayBeSecret() {
        return hasConfidentialPart() || isOfSetting() || DOUBTFUL.matcher(words).find();
    }

    /** Accepts less than {@link #mayBeSecret}, because an opened recording needs its settings. */
    boolean isOfSetting() {
        return isCredential() || SETTING.matcher(words).find();
    }

    boolean endsWith(String word) {
        return words.endsWith(word + ".");
    }
}
