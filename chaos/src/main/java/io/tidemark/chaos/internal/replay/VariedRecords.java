package io.tidemark.chaos.internal.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Makes a record look like one about another order. A digit becomes a digit and a letter a letter, so each length stays, and most
 * formats can still be read. Names and the prefixes of tokens stay, so that a changed secret is still recognized and hidden.
 */
final class VariedRecords {
    /** The last character of a JSON field with a name such as {@code id}, {@code orderId} or {@code order_id}. */
    private static final Pattern END_OF_FIRST_ID = Pattern.compile(
            "\"(?:[iI][dD]|\\w*(?:Id|ID|_id))\"\\s*+:\\s*+(?:\"[\\w.:-]*(?=[A-Za-z0-9]\")|\\d*(?=\\d))([A-Za-z0-9])");

    /** The last digit of a number or a word. Dates and the names of JSON fields are matched first, so that they stay. */
    private static final Pattern LAST_DIGIT =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?![\\d-])[T \\d:.+-]*+|\"\\w++\"\\s*+:|\\\\u\\w{4}|(\\d)(?!\\d)");

    /** The first letter of a plain word, but not of a name, a literal of JSON or the domain of an address. */
    private static final Pattern FIRST_LETTER = Pattern.compile(
            "\"[\\w-]++\"\\s*+:|\\b(?:true|false|null)\\b|(?<![\\w\\\\@.])([A-Za-z])(?=[a-z]++(?![\\w=:-]))");

    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\x00-\\x08\\x0E-\\x1F]");
    private static final Pattern LAST_LETTER_OR_DIGIT = Pattern.compile("(?s).*([A-Za-z0-9])");
    private static final Pattern ID_HEADER = Pattern.compile("(?i)(.*[_.-])?id|.*(?-i:Id)");

    private VariedRecords() {}

    /** Returns a copy with another key and other ids; nothing if its value is binary and does not contain the key. */
    static Optional<ProducerRecord<byte[], byte[]>> of(ProducerRecord<byte[], byte[]> record) {
        String key = textOf(record.key());
        String value = textOf(record.value());
        String otherValue = withKey(withOtherIds(value), key, otherKey(key));
        if (otherValue.equals(value)) {
            otherValue = withOther(FIRST_LETTER, value);
        }
        if (otherValue.equals(value) && CONTROL_CHARACTER.matcher(value).find()) {
            return Optional.empty();
        }
        ProducerRecord<byte[], byte[]> copy = new ProducerRecord<>(
                record.topic(),
                record.partition(),
                record.timestamp(),
                record.key() == null ? null : otherKey(key).getBytes(ISO_8859_1),
                record.value() == null ? null : otherValue.getBytes(ISO_8859_1));
        record.headers()
                .forEach(header -> copy.headers()
                        .add(
                                header.key(),
                                header.value() != null
                                                && ID_HEADER
                                                        .matcher(header.key())
                                                        .matches()
                                        ? withOther(LAST_DIGIT, textOf(header.value()))
                                                .getBytes(ISO_8859_1)
                                        : header.value()));
        return Optional.of(copy);
    }

    /** Changes the first field that is named like an id, since later ones often refer to other rows. Without one, it changes each number. */
    private static String withOtherIds(String value) {
        Matcher id = END_OF_FIRST_ID.matcher(value);
        return id.find()
                ? value.substring(0, id.start(1)) + other(value.charAt(id.start(1))) + value.substring(id.end(1))
                : withOther(LAST_DIGIT, value);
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
