package io.tidemark.internal.content.secrets;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the secrets in a text by their form, in linear time. */
enum SecretForms {
    /** For a text that people read. */
    IN_TEXT,
    /** For a value that an opened recording needs. What may be a query or a mapping, such as {@code token:code}, stays. */
    IN_SETTING;

    /** Ends a quote that was shortened, perhaps in the middle of a secret. */
    static final String CUT = "(?:\u2026|\\.\\.\\.)";

    /** The group of each form is the secret. Quantifiers are possessive or bounded, since texts can be long. */
    private static final List<Pattern> WITHOUT_NAME = Stream.of(
                    "PRIVATE KEY-----(?<!END [A-Z ]{0,30}-----)((?:[^-]++|-(?!----))++)",
                    "LoginModule\\s++(?:required|requisite|sufficient|optional)\\s++((?:\"[^\"\\n]*+\"|[^;\\n])++)",
                    "://[^\\s:/\"]{0,200}+:(?!\\d++[/?;,])([^\\s\"]{1,500})@",
                    "://[^\\s:/\"@\\[]{0,200}+:(?!\\d{1,5}+\\W)([^\\s\"@]{1,500}?)" + CUT,
                    // With these schemes, a name without a password is that of a user or a container.
                    "://(?<!(?:abfs|abfss|wasb|wasbs|ftp|ssh|mysql|postgres|postgresql)://)([^\\s:/?;@\"]{1,500}+)@",
                    "[?&](?:key|code|auth|signature|x-amz-signature)=([^\\s&\"]{16,}+)",
                    "(?:hooks\\.slack\\.com/\\w++|/api/webhooks|/webhookb2)/([^\\s\"]++)",
                    // A JSON Web Token, and tokens whose issuers mark them.
                    "\\b((?-i:eyJ(?:(?!-eyJ)[\\w-]){8,}+\\.[\\w-]{8,}+(?:\\.[\\w-]*+)?|A[KS]IA[A-Z0-9]{16}\\b"
                            + "|(?:xox[abpr]-|gh[opsu]_|github_pat_|glpat-|[sr]k_(?:live|test)_|AIza)[\\w-]{16,}+))",
                    "\\bbearer ((?:[\\w.~+/-]{20,}+|(?=[a-z_.-]{0,20}+\\d)[\\w.~+/-]{8,}+)=*+)",
                    "\\b(?-i:Basic (?!(?:[A-Z]?[a-z]{2,}+)++\\b)(?=[A-Z\\d]*+[a-z])([A-Za-z\\d+/]{12,}+=*+))",
                    "jdbc:oracle:\\w++:[^\\s/@]{1,200}+/(\\S{1,500}(?=@)|[^\\s@]{1,500}?(?=" + CUT + "))",
                    "identified by '([^'\\n]++)",
                    " (?:-u|--user) [\"']?[\\w.@-]{1,200}+:([^\\s\"']++)")
            .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE))
            .toList();

    /** The place of a secret. The end is exclusive. */
    record Span(int start, int end) {}

    /** Returns the secrets in the order of their starts. They may overlap. */
    List<Span> find(CharSequence text) {
        List<Span> found = new ArrayList<>(new NamedValues(text, this == IN_SETTING).secrets());
        WITHOUT_NAME.forEach(form ->
                form.matcher(text).results().forEach(match -> found.add(new Span(match.start(1), match.end(1)))));
        found.sort(Comparator.comparingInt(Span::start));
        return found;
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
