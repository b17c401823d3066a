package io.tidemark.chaos.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.chaos.replay.loop.ApplicationView.Copy;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Makes a record look like one about another order or customer. A digit becomes a digit and a letter a letter, so each length stays, and most
 * formats can still be read.
 */
final class VariedRecords {
    /** The last digit of a number or a word. Dates and the names of JSON fields are matched first, so that they stay. */
    private static final Pattern LAST_DIGIT =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?![\\d-])[T \\d:.+-]*+|\"\\w++\"\\s*+:|\\\\u\\w{4}|(\\d)(?!\\d)");

    /**
     * The first letter of a plain word. Names and the prefixes of tokens stay, so that a changed secret is still recognized and hidden. So do the
     * literals of JSON and the domain of an address.
     */
    private static final Pattern FIRST_LETTER = Pattern.compile(
            "\"[\\w-]++\"\\s*+:|\\b(?:true|false|null)\\b|(?<![\\w\\\\@.])([A-Za-z])(?=[a-z]++(?![\\w=:-]))");

    /** The first letter of a code such as {@code USD}. It has its own copy, since an unknown constant often makes a record invalid. */
    private static final Pattern FIRST_CAPITAL =
            Pattern.compile("\"[\\w-]++\"\\s*+:|(?<![\\w\\\\])([A-Z])(?=[A-Z]++\\b)");

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0E-\\x1F]");
    private static final Pattern LAST_LETTER_OR_DIGIT = Pattern.compile("(?s).*([A-Za-z0-9])");

    private VariedRecords() {}

    static ProducerRecord<byte[], byte[]> of(ProducerRecord<byte[], byte[]> record, Copy copy) {
        String key = textOf(record.key());
        String value = textOf(record.value());
        String otherKey = copy == Copy.OTHER_KEY ? otherKey(key) : key;
        String otherValue =
                switch (copy) {
                    case EQUAL -> value;
                    case OTHER_KEY -> withKey(value, key, otherKey);
                    case OTHER_NUMBERS -> withOther(LAST_DIGIT, value);
                    case OTHER_WORDS -> withOther(FIRST_LETTER, value);
                    case OTHER_CODES -> withOther(FIRST_CAPITAL, value);
                };
        return new ProducerRecord<>(
                record.topic(),
                record.partition(),
                record.timestamp(),
                record.key() == null ? null : otherKey.getBytes(ISO_8859_1),
                record.value() == null ? null : otherValue.getBytes(ISO_8859_1),
                record.headers());
    }

    static boolean differs(ProducerRecord<byte[], byte[]> record, Copy copy) {
        ProducerRecord<byte[], byte[]> other = of(record, copy);
        return !Arrays.equals(other.key(), record.key()) || !Arrays.equals(other.value(), record.value());
    }

    /** This character set has one character for each byte. */
    private static String textOf(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, ISO_8859_1);
    }

    private static String otherKey(String key) {
        if (key.isEmpty()) {
            return key;
        }
        Matcher last = LAST_LETTER_OR_DIGIT.matcher(key);
        boolean isText = !CONTROL_CHARACTER.matcher(key).find() && last.lookingAt();
        int index = isText ? last.start(1) : key.length() - 1;
        char old = key.charAt(index);
        return key.substring(0, index) + (isText ? other(old) : (char) (old ^ 1)) + key.substring(index + 1);
    }

    /** Replaces the key where it is a word of its own. */
    private static String withKey(String value, String key, String otherKey) {
        return key.isEmpty()
                ? value
                : value.replaceAll(
                        "(?<![A-Za-z0-9])" + Pattern.quote(key) + "(?![A-Za-z0-9])",
                        Matcher.quoteReplacement(otherKey));
    }

    /** In a binary value, the byte of a digit may be a length or a tag. */
    private static String withOther(Pattern character, String value) {
        return CONTROL_CHARACTER.matcher(value).find()
                ? value
                : character
                        .matcher(value)
                        .replaceAll(found -> found.group(1) == null
                                ? "$0"
                                : String.valueOf(other(found.group(1).charAt(0))));
    }

    /** Gives no zero, and only the letters that a hexadecimal number may have. */
    private static char other(char old) {
        if (Character.isDigit(old)) {
            return (char) ('1' + (old - '0') % 9);
        }
        char first = Character.isUpperCase(old) ? 'A' : 'a';
        return (char) (first + (old - first + 1) % 6);
    }
}
