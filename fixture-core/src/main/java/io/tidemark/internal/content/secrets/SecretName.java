package io.tidemark.internal.content.secrets;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    private static final String KEY =
            "\\.(access|account|admin|api|app|application|auth|cipher|client|consumer|crypto|customer|data|(de|en)cryption"
                    + "|integration|keystore|master|private|sas|service|session|shared|signing|ssl|subscription|tls|write)"
                    + "\\.?keys?\\.((id|json|pem|base|value|content|data)\\.)?$";

    /** In the setting of a plugin, these count wherever they stand. */
    private static final String OF_SETTING = "pass(word|wd|phrase|code)|secret|credential"
            + "|\\.(pass|pw|pwd|pin|sig|signature|salt|hmac|token|cookie|authorization|jaas|license|webhook|user\\.?info)\\."
            + "|" + KEY;

    private static final Pattern ENDS_AS_PASSWORD = Pattern.compile("(" + PASSWORD + ")\\.$");
    private static final Pattern ENDS_AS_CREDENTIAL = Pattern.compile("(" + CREDENTIAL + ")\\.$");
    private static final Pattern ENDS_AS_CONFIDENTIAL =
            Pattern.compile("(" + CONFIDENTIAL + "|(" + PASSWORD + ")s)\\.$");
    private static final Pattern HAS_CONFIDENTIAL = Pattern.compile("(" + CONFIDENTIAL + ")s?\\.");
    private static final Pattern SETTING = Pattern.compile(OF_SETTING);
    private static final Pattern DOUBTFUL = Pattern.compile("passw|token|apikey|\\.(key|hash|code|card)\\.");

    /** A bar code, a country code or a status code is no secret, unlike the codes that this names. */
    private static final Pattern ORDINARY_CODE =
            Pattern.compile("(?<=[a-z])(?<!\\.(?:access|activation|auth|authorization|backup"
                    + "|challenge|confirm|confirmation|device|door|fa|factor|gift|invitation|invite|login|mfa|otp|pairing|pass|recovery|reset"
                    + "|secure|security|sms|time|totp|unlock|verification|verify|voucher))\\.code\\.");

    private static final Pattern ENDS_AS_PASSWORDS = Pattern.compile("(" + PASSWORD + ")s?\\.$");
    private static final Pattern ENDS_AS_KEY = Pattern.compile(KEY);
    private static final Pattern OF_WEBHOOK = Pattern.compile("\\.web\\.?hooks?\\.");

    /** Records and requests repeat a few names. */
    private static final Map<String, SecretName> RECENT = new ConcurrentHashMap<>();

    private static final int MOST_RECENT = 1_000;
    private static final int LONGEST_RECENT = 200;

    private final String words;
    private final boolean isConfidential;

    static SecretName of(String name) {
        if (RECENT.size() > MOST_RECENT) {
            RECENT.clear();
        }
        return name.length() > LONGEST_RECENT ? new SecretName(name) : RECENT.computeIfAbsent(name, SecretName::new);
    }

    SecretName(CharSequence name) {
        words = wordsOf(name);
        isConfidential = ENDS_AS_CONFIDENTIAL.matcher(words).find();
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
        return isConfidential;
    }

    boolean isOfPasswords() {
        return isConfidential && ENDS_AS_PASSWORDS.matcher(words).find();
    }

    /** A token for idempotence is the id of a record. */
    boolean isOfSecretData() {
        return isConfidential && !words.contains("idempoten") && !words.endsWith(".client.token.");
    }

    /** Unlike {@link #isOfSetting}, it goes by the last words: {@code topics.password-resets} names a topic. */
    boolean isOfApplicationSetting() {
        return isConfidential || ENDS_AS_KEY.matcher(words).find();
    }

    boolean isOfWebhook() {
        return words.contains("hook") && OF_WEBHOOK.matcher(words).find();
    }

    /** Returns the name without the word "code", where the word before it says that it is an ordinary one. */
    SecretName withoutOrdinaryCode() {
        return new SecretName(ORDINARY_CODE.matcher(words).replaceAll("."));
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
