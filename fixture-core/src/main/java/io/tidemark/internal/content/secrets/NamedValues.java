package io.tidemark.internal.content.secrets;

import io.tidemark.internal.content.secrets.SecretForms.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the values that follow the name of a secret: in properties, headers, URLs, JSON, YAML, XML, command lines and printed
 * objects. It goes on after the end of each value, which keeps its time linear.
 */
final class NamedValues {
    private static final int LONGEST_NAME = 60;
    private static final Span NONE = new Span(0, 0);

    /** JSON inside of JSON has backslashes before its quotes. */
    private static final String QUOTE = "(?:\\\\*+[\"'])";

    private static final Pattern NAME = Pattern.compile("[\\w.-]++");

    /** With a number at its end, as in {@code token-0}, a name is that of a partition or a record. */
    private static final Pattern NUMBERED = Pattern.compile("(?:[.-]\\d*+|\\d\\d)$");

    /** A pair may be printed as {@code key = Authorization, value = x}. */
    private static final Pattern SEPARATOR = Pattern.compile(QUOTE + "?+(?:[\\])](?= ?=))?+(?:,?+\\s*+" + QUOTE
            + "?+value" + QUOTE + "?+)?[ \\t]*+(=>|->|=|:(?!:|//)|%3[dD])[ \\t]*+");

    private static final Pattern BEFORE_QUOTE = Pattern.compile(" (?:is |was )?(?=" + QUOTE + "\\S|\\[)");
    private static final Pattern ARGUMENT = Pattern.compile(",? (?!-)");
    private static final Pattern ELEMENT = Pattern.compile(">(?:<!\\[CDATA\\[)?+([^<\\s][^<\\r\\n]*+)");
    private static final Pattern QUOTED = Pattern.compile(QUOTE);
    private static final Pattern QUOTED_LIST = Pattern.compile("\\[\\s*+" + QUOTE);

    /** Placeholders of configs, of SQL and of the names of keys in Redis. */
    private static final Pattern NO_VALUE =
            Pattern.compile("(?:null|true|false|\\$\\d\\d?|(?i:excluded)\\.\\w++|\\w{1,20}+\\(\\??\\)"
                    + "|[?#]|\\*++|\\$\\{[\\w.:/-]++})(?:[\\s,;&)}\\]\"]|\\.value|[.:]?$|: )");

    private static final Pattern SENTENCE = Pattern.compile("(?:[A-Z]?[a-z]{1,14}|\\d{1,3}) [a-zA-Z]");
    private static final Pattern SURELY_SENTENCE = Pattern.compile(
            "(?i:an?|the|it|its|is|was|has|no|not|must|cannot|too|size|expected|\\d{1,3}(?= (?:row|record|request))) ");

    /** Punctuation ends a value only where a space or the next name follows, because passwords have it too. */
    private static final String WORD =
            "(?:[^\\s,;&|)}\\]\"']++|[,;&|)}\\]\"']++(?![.:]?(?:\\s|$)|[\\w.-]{1,60}+" + QUOTE + "?[=:]))++";

    private static final String PARAMETER = "[\\w.-]{1,60}+=(?:\\\\*+\"[^\"\\r\\n]*+\"|[^\\s,;\\]}\"]*+)";
    private static final String PARAMETERS = PARAMETER + "(?:[,;] ?" + PARAMETER + ")*+";
    private static final Pattern LOGIN = Pattern.compile("(?i:digest|oauth|hawk|signature|aws4[\\w-]*+) " + PARAMETERS
            + "|(?i:basic|bearer|token|api-?key|negotiate|ntlm) ++" + WORD
            + "|(?!" + SecretRule.HIDDEN + ")[A-Za-z][\\w-]{1,30}+ (?![A-Z]?[a-z]{1,14}+[.,:]?(?:\\s|$))" + WORD);
    private static final Pattern COOKIES = Pattern.compile(PARAMETERS);
    private static final Pattern IN_TEXT = Pattern.compile(WORD);
    private static final Pattern IN_SETTING = Pattern.compile("[^\\s,;&)}\\]]++");
    private static final Pattern REST_OF_LINE = Pattern.compile("(?:(?! \\| |, )[^\\r\\n])++");

    private final CharSequence text;
    private final boolean isSetting;

    NamedValues(CharSequence text, boolean isSetting) {
        this.text = text;
        this.isSetting = isSetting;
    }

    List<Span> secrets() {
        List<Span> found = new ArrayList<>();
        Matcher name = NAME.matcher(text);
        int from = 0;
        while (name.find(from)) {
            Span value = valueAfter(name.start(), name.end());
            if (value.end() > value.start()) {
                found.add(value);
            }
            from = Math.max(name.end(), value.end());
        }
        return found;
    }

    /** Returns true if the key of a record names its value as a secret, as {@code db.password} does and {@code token-17} does not. */
    static boolean namesSecret(String key) {
        String lastWords = key.substring(Math.max(0, key.length() - LONGEST_NAME));
        return SecretName.of(lastWords).isOfSecretData()
                && new NamedValues(lastWords + "=x", false)
                        .secrets().stream().anyMatch(value -> value.start() > lastWords.length());
    }

    /** Returns true if a placeholder or a sentence begins at an index. */
    static boolean isNoValue(String text, int start) {
        NamedValues values = new NamedValues(text, false);
        return values.at(NO_VALUE, start).lookingAt()
                || (text.startsWith(": ", start - 2)
                        && values.at(SURELY_SENTENCE, start).lookingAt());
    }

    private Span valueAfter(int start, int end) {
        Matcher separator = at(SEPARATOR, end);
        boolean isAssigned = separator.lookingAt();
        boolean isOption = charAt(start) == '-' && charAt(start + 1) == '-';
        boolean isElement = charAt(end) == '>' && (charAt(start - 1) == '<' || charAt(start - 1) == ':');
        if (!isAssigned && !isOption && !isElement && !at(BEFORE_QUOTE, end).lookingAt()) {
            return NONE;
        }
        CharSequence lastWords = text.subSequence(Math.max(start, end - LONGEST_NAME), end);
        SecretName name = SecretName.of(lastWords.toString());
        if (NUMBERED.matcher(lastWords).find() || !(isSetting ? name.isCredential() : name.isConfidential())) {
            return NONE;
        }
        if (isAssigned) {
            return assigned(name, start, separator);
        }
        if (isElement) {
            Matcher content = at(ELEMENT, end);
            return content.lookingAt() ? new Span(content.start(1), content.end(1)) : NONE;
        }
        Matcher gap = at(isOption ? ARGUMENT : BEFORE_QUOTE, end);
        return (isOption || (name.isPassword() && !isSetting)) && gap.lookingAt() ? valueAt(gap.end()) : NONE;
    }

    private Span assigned(SecretName name, int startOfName, Matcher separator) {
        int start = separator.end();
        boolean hasColon = separator.group(1).equals(":");
        if (name.endsWith("authorization") || name.endsWith("auth")) {
            Span login = match(LOGIN, charAt(start) == '[' && isSetting ? start + 1 : start);
            if (!login.equals(NONE)) {
                return login;
            }
        }
        if (name.endsWith("cookie")) {
            Span cookies = match(COOKIES, start);
            if (!cookies.equals(NONE)) {
                return cookies;
            }
        }
        if (!hasColon || at(QUOTED, start).lookingAt() || at(QUOTED_LIST, start).lookingAt()) {
            return valueAt(start);
        }
        boolean isLikeHeader = name.isPassword()
                && separator.start(1) == separator.start()
                && charAt(start - 1) == ' '
                && "[{".indexOf(charAt(start)) < 0;
        if ((isSetting && !isLikeHeader)
                || at(NO_VALUE, start).lookingAt()
                || at(SURELY_SENTENCE, start).lookingAt()
                || (!name.isPassword() && at(SENTENCE, start).lookingAt())) {
            return NONE;
        }
        return isLikeHeader && beginsLine(startOfName) ? match(REST_OF_LINE, start) : valueAt(start);
    }

    private boolean beginsLine(int index) {
        int before = index - 1;
        while (charAt(before) == ' ' || charAt(before) == '\t') {
            before--;
        }
        return endsLine(before);
    }

    private Span valueAt(int start) {
        Matcher quote = at(QUOTED, start);
        if (quote.lookingAt()) {
            return new Span(quote.end(), endOfQuoted(quote.end(), quote.end() - start - 1));
        }
        if ("[{(".indexOf(charAt(start)) >= 0) {
            int end = endOfBracket(start);
            // A hash may follow the name of its algorithm, as in {bcrypt}x.
            return !endsLine(end) && (Character.isLetterOrDigit(charAt(end + 1)) || charAt(end + 1) == '$')
                    ? new Span(start, match(IN_TEXT, end + 1).end())
                    : new Span(start + 1, end);
        }
        return at(NO_VALUE, start).lookingAt() ? NONE : match(isSetting ? IN_SETTING : IN_TEXT, start);
    }

    /** @param escapes the backslashes before the opening quote. One in the value is written as twice as many, and two more */
    private int endOfQuoted(int start, int escapes) {
        char quote = charAt(start - 1);
        int backslashes = 0;
        int index = start;
        for (; !endsLine(index); index++) {
            if (charAt(index) == quote && backslashes % (2 * escapes + 2) == escapes) {
                return index - escapes;
            }
            backslashes = charAt(index) == '\\' ? backslashes + 1 : 0;
        }
        return index;
    }

    private int endOfBracket(int start) {
        boolean hasLines = endsLine(start + 1);
        int depth = 0;
        int index = start;
        while (index < text.length() && (hasLines || !endsLine(index))) {
            char next = charAt(index);
            if (next == charAt(start)) {
                depth++;
            } else if ("]})".indexOf(next) == "[{(".indexOf(charAt(start))) {
                depth--;
            } else if (next == '"' && charAt(index - 1) != '\\') {
                index = endOfQuoted(index + 1, 0);
            }
            if (depth == 0 || (next == '"' && endsLine(index))) {
                break;
            }
            index++;
        }
        return index;
    }

    private Span match(Pattern form, int start) {
        Matcher value = at(form, start);
        return value.lookingAt() ? new Span(start, value.end()) : NONE;
    }

    private Matcher at(Pattern form, int start) {
        return form.matcher(text).region(start, text.length());
    }

    private boolean endsLine(int index) {
        return charAt(index) == '\n' || charAt(index) == '\r';
    }

    private char charAt(int index) {
        return index < 0 || index >= text.length() ? '\n' : text.charAt(index);
    }
}
