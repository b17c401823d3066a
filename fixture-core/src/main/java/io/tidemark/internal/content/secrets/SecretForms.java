package io.tidemark.internal.content.secrets;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the secrets in a text by their form, in linear time. */
enum SecretForms {
    /** For a text that people read. */
    IN_TEXT,
    /** For a value that an opened recording needs. What may be a query or a mapping, such as {@code token:code}, stays. */
    IN_SETTING;

    /** Ends a quote that was shortened, perhaps in the middle of a secret. */
    static final String CUT = "(?:\u2026|\\.\\.\\.)";

    /** The group of each form is the secret. Quantifiers are possessive or bounded, since texts can be long. */
    private static final List<Map.Entry<Pattern, List<String>>> WITHOUT_NAME = List.of(
            form("PRIVATE KEY-----(?<!END [A-Z ]{0,30}-----)((?:[^-]++|-(?!----))++)", "private key-----"),
            form(
                    "LoginModule\\s++(?:required|requisite|sufficient|optional)\\s++((?:\"[^\"\\n]*+\"|[^;\\n])++)",
                    "loginmodule"),
            form("://[^\\s:/\"]{0,200}+:(?!\\d++[/?;,])([^\\s\"]{1,500})@", "://"),
            form("://[^\\s:/\"@\\[]{0,200}+:(?!\\d{1,5}+\\W)([^\\s\"@]{1,500}?)" + CUT, "://"),
            // With these schemes, a name without a password is that of a user or a container.
            form(
                    "://(?<!(?:abfs|abfss|wasb|wasbs|ftp|ssh|mysql|postgres|postgresql)://)([^\\s:/?;@\"]{1,500}+)@",
                    "://"),
            form(
                    "[?&](?:key|code|auth|signature|x-amz-signature)=([^\\s&\"]{16,}+)",
                    "key=",
                    "code=",
                    "auth=",
                    "signature="),
            form("(?:hooks\\.slack\\.com/\\w++|/api/webhooks|/webhookb2)/([^\\s\"]++)", "hooks.slack.com/", "/webhook"),
            // A JSON Web Token, and tokens whose issuers mark them.
            form(
                    "\\b((?-i:eyJ(?:(?!-eyJ)[\\w-]){8,}+\\.[\\w-]{8,}+(?:\\.[\\w-]*+)?|A[KS]IA[A-Z0-9]{16}\\b"
                            + "|(?:xox[abpr]-|gh[opsu]_|github_pat_|glpat-|[sr]k_(?:live|test)_|AIza)[\\w-]{16,}+))",
                    "eyj",
                    "akia",
                    "asia",
                    "xox",
                    "gh",
                    "github_pat_",
                    "glpat-",
                    "k_live_",
                    "k_test_",
                    "aiza"),
            form("\\bbearer ((?:[\\w.~+/-]{20,}+|(?=[a-z_.-]{0,20}+\\d)[\\w.~+/-]{8,}+)=*+)", "bearer "),
            form("\\b(?-i:Basic (?!(?:[A-Z]?[a-z]{2,}+)++\\b)(?=[A-Z\\d]*+[a-z])([A-Za-z\\d+/]{12,}+=*+))", "basic "),
            form("jdbc:oracle:\\w++:[^\\s/@]{1,200}+/(\\S{1,500}(?=@)|[^\\s@]{1,500}?(?=" + CUT + "))", "jdbc:oracle:"),
            form("identified by '([^'\\n]++)", "identified by "),
            form(" (?:-u|--user) [\"']?[\\w.@-]{1,200}+:([^\\s\"']++)", " -u ", " --user "));

    /** @param marks each match has one of these texts, in lower case. Most texts have none, which is far quicker to see */
    private static Map.Entry<Pattern, List<String>> form(String pattern, String... marks) {
        return Map.entry(Pattern.compile(pattern, Pattern.CASE_INSENSITIVE), List.of(marks));
    }

    /** The place of a secret. The end is exclusive. */
    record Span(int start, int end) {}

    /** Returns the secrets in the order of their starts. They may overlap. */
    List<Span> find(CharSequence text) {
        List<Span> found = new ArrayList<>(new NamedValues(text, this == IN_SETTING).secrets());
        String lower = text.toString().toLowerCase(Locale.ROOT);
        for (Map.Entry<Pattern, List<String>> form : WITHOUT_NAME) {
            if (containsAny(lower, form.getValue())) {
                form.getKey()
                        .matcher(text)
                        .results()
                        .forEach(match -> found.add(new Span(match.start(1), match.end(1))));
            }
        }
        found.sort(Comparator.comparingInt(Span::start));
        return found;
    }

    private static boolean containsAny(String text, List<String> marks) {
        for (String mark : marks) {
            if (text.contains(mark)) {
                return true;
            }
        }
        return false;
    }

    String hide(String text) {
        StringBuilder shown = new StringBuilder();
        int end = 0;
        for (Span secret : find(text)) {
            if (secret.start() >= end) {
                shown.append(text, end, secret.start()).append(SecretRule.HIDDEN);
            }
            end = Math.max(end, secret.end());
        }
        return shown.append(text, end, text.length()).toString();
    }

    boolean changes(String text) {
        return !hide(text).equals(text);
    }
}
