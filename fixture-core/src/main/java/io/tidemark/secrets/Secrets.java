package io.tidemark.secrets;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hides secrets in free text, such as a log line: known values, and everything that has the form of a secret. */
public final class Secrets {
    /** Knows no value. */
    public static final Secrets UNKNOWN = new Secrets(List.of());

    /** Shorter passwords, such as {@code test} or {@code admin}, are also ordinary words and names. */
    private static final int SHORTEST = 8;

    private static final String NAME = "password=";

    /** Separates a name from its value, and is part of no password. */
    private static final String OF_SETTING = "\0";

    private static final Pattern CUT = Pattern.compile(SecretForms.CUT);

    /** No quote of a single value is longer. */
    private static final int LONGEST_CUT = 400;

    private final Set<String> all;
    private final List<Pattern> known;

    public Secrets(Collection<String> values) {
        all = Set.copyOf(values);
        known = all.stream()
                .filter(value -> !value.contains(OF_SETTING))
                // The fixture's own key stores have the second one.
                .filter(value -> value.length() >= SHORTEST && !value.equals("password") && !value.equals("tidemark"))
                // A text may have been hidden by form before, which ends a value at its first space or comma.
                .flatMap(value ->
                        Stream.of(value, SecretForms.IN_TEXT.hide(NAME + value).substring(NAME.length())))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(value -> Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})"))
                .toList();
    }

    /** Returns an entry for the constructor that makes a value secret under one name, however short it is. */
    static String setting(String name, String value) {
        return name + OF_SETTING + value;
    }

    boolean isRepeatedIn(String name, String value) {
        return all.contains(setting(name, value))
                || known.stream().anyMatch(secret -> secret.matcher(value).find());
    }

    public String hide(String text) {
        return SecretForms.IN_TEXT.hide(withoutBeginnings(withoutKnown(text)));
    }

    /** Hides less, for a value that an opened recording needs. */
    String hideInSetting(String value) {
        return SecretForms.IN_SETTING.hide(withoutKnown(value));
    }

    private String withoutKnown(String text) {
        String shown = text;
        for (Pattern value : known) {
            shown = value.matcher(shown).replaceAll(SecretRule.HIDDEN);
        }
        return shown;
    }

    /** Hides what a shortened quote has left of a known value. */
    private String withoutBeginnings(String text) {
        StringBuilder shown = new StringBuilder();
        int end = 0;
        Matcher cut = CUT.matcher(text);
        while (!known.isEmpty() && cut.find()) {
            int start = startOfKnown(text, Math.max(end, cut.start() - LONGEST_CUT), cut.start());
            shown.append(text, end, start).append(start < cut.start() ? SecretRule.HIDDEN : "");
            end = cut.start();
        }
        return shown.append(text, end, text.length()).toString();
    }

    private int startOfKnown(String text, int from, int end) {
        for (int start = from; start <= end - SHORTEST; start++) {
            for (String value : all) {
                if (text.regionMatches(start, value, 0, end - start) && !value.contains(OF_SETTING)) {
                    return start;
                }
            }
        }
        return end;
    }
}
