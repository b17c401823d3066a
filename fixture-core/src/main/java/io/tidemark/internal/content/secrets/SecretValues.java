package io.tidemark.internal.content.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.support.html.Html;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A growing set of secrets, which it finds in one pass over a text: as they are, escaped, encoded or cut off. Thread-safe. */
final class SecretValues {
    /** Shorter passwords, such as {@code test} or {@code admin}, are also ordinary words, names and numbers. */
    static final int SHORTEST = 8;

    private static final Pattern WORD_OR_NUMBER =
            Pattern.compile("\\p{Upper}?\\p{Lower}{0,11}|\\p{Upper}{0,11}|\\d{0,11}");
    private static final Pattern CUT = Pattern.compile(SecretForms.CUT);
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** What is left of a shorter one may be an ordinary pattern, such as {@code session#}. */
    private static final int SHORTEST_WITHOUT_NUMBERS = 12;

    private static final int FILTER_WORDS = 1 << 11;
    private static final int BASE64_BYTES = 3;

    private final NavigableSet<String> texts = new ConcurrentSkipListSet<>();
    private final AtomicLong chars = new AtomicLong();

    /** Has a bit for the beginning of each text, so that most places need no search. */
    private final AtomicLongArray beginnings = new AtomicLongArray(FILTER_WORDS);

    /** Returns true for a value that may also stand in a text by chance, such as {@code postgres}. */
    static boolean isOrdinary(String value) {
        return value.length() < SHORTEST
                || WORD_OR_NUMBER.matcher(value).matches()
                || value.chars().noneMatch(Character::isLetterOrDigit);
    }

    void add(String value) {
        if (value.length() < SHORTEST || texts.contains(value)) {
            return;
        }
        spellingsOf(value).filter(text -> text.length() >= SHORTEST).forEach(text -> {
            if (texts.add(text)) {
                chars.addAndGet(text.length());
                int bit = bitOf(text, 0);
                beginnings.accumulateAndGet(bit / Long.SIZE, 1L << bit, (old, more) -> old | more);
            }
        });
    }

    private static Stream<String> spellingsOf(String value) {
        byte[] bytes = value.getBytes(UTF_8);
        String json = inner(new JsonString(value).toString());
        String withoutNumbers = NUMBER.matcher(value).replaceAll("#");
        String url = URLEncoder.encode(value, UTF_8);
        return Stream.concat(
                Stream.of(
                        value,
                        json,
                        json.replace("/", "\\/"),
                        url,
                        url.replace("+", "%20"),
                        Html.escaped(value),
                        // Kafka's clients print the value of a header like this.
                        inner(Arrays.toString(bytes)),
                        Base64.getEncoder().encodeToString(bytes),
                        // The name of a place in Redis has a key without its numbers.
                        withoutNumbers.length() < SHORTEST_WITHOUT_NUMBERS ? value : withoutNumbers,
                        // A text may have been hidden by form before, which ends a value at its first space or comma.
                        SecretForms.IN_TEXT.hide("pwd=" + value).substring("pwd=".length())),
                // Inside of longer Base64, as in a login, the value begins at any of three positions.
                IntStream.range(0, Math.min(bytes.length, BASE64_BYTES))
                        .mapToObj(from ->
                                Arrays.copyOfRange(bytes, from, bytes.length - (bytes.length - from) % BASE64_BYTES))
                        .map(Base64.getEncoder()::encodeToString));
    }

    private static String inner(String enclosed) {
        return enclosed.substring(1, enclosed.length() - 1);
    }

    private static int bitOf(String text, int start) {
        int hash = 0;
        for (int index = start; index < start + SHORTEST; index++) {
            hash = 31 * hash + text.charAt(index);
        }
        return hash & (FILTER_WORDS * Long.SIZE - 1);
    }

    long chars() {
        return chars.get();
    }

    /** Sets the bit of each character that belongs to a secret. */
    void mark(String text, BitSet secret) {
        for (int start = 0; start <= text.length() - SHORTEST && chars.get() > 0; start++) {
            int bit = bitOf(text, start);
            if ((beginnings.get(bit / Long.SIZE) & (1L << bit)) != 0) {
                secret.set(start, endOfSecret(text, start));
            }
        }
    }

    /** Follows the text for as long as some secret begins with it. Returns the start if none is there. */
    private int endOfSecret(String text, int start) {
        int found = start;
        int end = start + SHORTEST;
        while (end <= text.length()) {
            String begun = text.substring(start, end);
            String next = texts.ceiling(begun);
            if (next == null || !next.startsWith(begun)) {
                break;
            }
            while (end - start < next.length() && end < text.length() && text.charAt(end) == next.charAt(end - start)) {
                end++;
            }
            boolean isWhole = next.length() == end - start;
            if (isWhole
                    ? !isPartOfAWord(text, start, end)
                    : CUT.matcher(text).region(end, text.length()).lookingAt()) {
                found = end;
            }
            end++;
        }
        return found;
    }

    private static boolean isPartOfAWord(String text, int start, int end) {
        return ((start > 0 && Character.isLetterOrDigit(text.charAt(start - 1)))
                        || (end < text.length() && Character.isLetterOrDigit(text.charAt(end))))
                && isOrdinary(text.substring(start, end));
    }
}
