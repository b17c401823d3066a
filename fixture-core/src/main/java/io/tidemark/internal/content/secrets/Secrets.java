package io.tidemark.internal.content.secrets;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Hides secrets in free text, such as a log line: known values, and everything that has the form of a secret. */
public final class Secrets {
    /** Knows no value, so its result depends on the text alone. That is for messages, which tests compare. */
    public static final Secrets UNKNOWN = new Secrets(List.of());

    /** Knows the values of {@link KnownSecrets}, also those that come later. That is for files. */
    public static final Secrets KNOWN = UNKNOWN.andKnown();

    /** Separates a name from its value, and is part of no password. */
    private static final String OF_SETTING = "\0";

    private final Set<String> all;
    private final SecretValues given;
    private final boolean hasKnown;

    public Secrets(Collection<String> values) {
        this(Set.copyOf(values), new SecretValues(), false);
        all.stream()
                // The fixture's own key stores have the last one.
                .filter(value -> !isOfSetting(value) && !value.equals("password") && !value.equals("tidemark"))
                .forEach(given::add);
    }

    private Secrets(Set<String> all, SecretValues given, boolean hasKnown) {
        this.all = all;
        this.given = given;
        this.hasKnown = hasKnown;
    }

    /** Returns these secrets together with those of {@link #KNOWN}. */
    public Secrets andKnown() {
        return new Secrets(all, given, true);
    }

    /** Returns an entry for the constructor that makes a value secret under one name, however short it is. */
    static String setting(String name, String value) {
        return name + OF_SETTING + value;
    }

    static boolean isOfSetting(String entry) {
        return entry.contains(OF_SETTING);
    }

    /** Asks only the given values: a setting that an opened recording needs must not depend on other tests. */
    boolean isRepeatedIn(String name, String value) {
        return all.contains(setting(name, value)) || !placesIn(value, false).isEmpty();
    }

    public String hide(String text) {
        return SecretForms.IN_TEXT.hide(hideValues(text));
    }

    /** Returns what {@link #hide} leaves of a text: the part before each secret, and that after the last one. */
    public List<String> around(String text) {
        // As there, forms are looked for in the text whose known values are hidden.
        List<String> parts = around(placesIn(text, hasKnown), text);
        StringBuilder withoutValues = new StringBuilder(parts.getFirst());
        BitSet secret = new BitSet();
        for (String part : parts.subList(1, parts.size())) {
            secret.set(withoutValues.length(), withoutValues.length() + SecretRule.HIDDEN.length());
            withoutValues.append(SecretRule.HIDDEN).append(part);
        }
        SecretForms.IN_TEXT.find(withoutValues).forEach(span -> secret.set(span.start(), span.end()));
        return around(secret, withoutValues.toString());
    }

    /** Hides nothing by its form, for a text that has been through that. */
    public String hideValues(String text) {
        return without(placesIn(text, hasKnown), text);
    }

    /** Hides more, for the log of an application, in which the end of a value is often unknown. Its secrets become known. */
    public String hideInLog(String text) {
        List<SecretForms.Span> found = SecretForms.IN_TEXT.find(text);
        KnownSecrets.noteForms(text, found);
        BitSet secret = placesIn(text, hasKnown);
        LogValues.mark(text, secret);
        found.forEach(span -> secret.set(span.start(), span.end()));
        return without(secret, text);
    }

    /** Hides less, for a value that an opened recording needs. */
    String hideInSetting(String value) {
        return SecretForms.IN_SETTING.hide(without(placesIn(value, false), value));
    }

    private BitSet placesIn(String text, boolean withKnown) {
        BitSet secret = new BitSet();
        given.mark(text, secret);
        if (withKnown) {
            KnownSecrets.mark(text, secret);
        }
        return secret;
    }

    private static String without(BitSet secret, String text) {
        return secret.isEmpty() ? text : String.join(SecretRule.HIDDEN, around(secret, text));
    }

    private static List<String> around(BitSet secret, String text) {
        List<String> parts = new ArrayList<>();
        int end = 0;
        for (int start = secret.nextSetBit(0); start >= 0; start = secret.nextSetBit(end)) {
            parts.add(text.substring(end, start));
            end = secret.nextClearBit(start);
        }
        parts.add(text.substring(end));
        return parts;
    }
}
