package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.internal.support.text.RecordText;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the numbers, the key and the value in an output.
 *
 * @param inText finds the numbers in the text of a value or a row
 * @param reader reads a record in another way; null for its value as text
 */
public record OutputFormat(
        Function<String, ? extends Collection<Long>> inText,
        @Nullable Function<ConsumerRecord<byte[], byte[]>, List<Content>> reader) {
    /** The text begins with the number. */
    public static final OutputFormat DEFAULT = new OutputFormat(text -> List.of(leadingNumber(text)), null);

    private static final int MOST_DIGITS = 18;
    private static final Pattern DIGITS = Pattern.compile("(?<![0-9])[0-9]{1," + MOST_DIGITS + "}(?![0-9])");

    public OutputFormat withText(Function<String, ? extends Collection<Long>> numbers) {
        return new OutputFormat(numbers, reader);
    }

    public <K, V> OutputFormat withRecords(
            Function<ConsumerRecord<K, V>, ? extends Collection<Long>> numbers,
            Deserializer<K> keys,
            Deserializer<V> values) {
        return new OutputFormat(inText, record -> read(record, numbers, keys, values));
    }

    /** Returns the content of a row, once for each number. */
    public List<Content> readRow(@Nullable Object row) {
        return contents(inText.apply(String.valueOf(row)), "", "", RecordText.shown(row));
    }

    /** Returns the content of a record, once for each number. One in another format has a negative number. */
    public List<Content> read(ConsumerRecord<byte[], byte[]> record) {
        return read(record, failure -> {});
    }

    /** @param onFailure gets what the test's function or deserializer throws */
    public List<Content> read(ConsumerRecord<byte[], byte[]> record, Consumer<RuntimeException> onFailure) {
        try {
            return reader != null
                    ? reader.apply(record)
                    : read(
                            record,
                            text -> text.value() == null ? List.of() : inText.apply(text.value()),
                            new StringDeserializer(),
                            new StringDeserializer());
        } catch (RuntimeException e) {
            onFailure.accept(e);
            return contents(List.of(), record.topic(), "", "");
        }
    }

    private static <K, V> List<Content> read(
            ConsumerRecord<byte[], byte[]> record,
            Function<ConsumerRecord<K, V>, ? extends Collection<Long>> numbers,
            Deserializer<K> keys,
            Deserializer<V> values) {
        K key = record.key() == null ? null : keys.deserialize(record.topic(), record.headers(), record.key());
        V value = record.value() == null ? null : values.deserialize(record.topic(), record.headers(), record.value());
        ConsumerRecord<K, V> read =
                new ConsumerRecord<>(record.topic(), record.partition(), record.offset(), key, value);
        record.headers().forEach(header -> read.headers().add(header));
        return contents(numbers.apply(read), record.topic(), text(key, record.key()), text(value, record.value()));
    }

    /** The inputs of one output have no order among each other. */
    private static List<Content> contents(Collection<Long> numbers, String topic, String key, String value) {
        return (numbers.isEmpty() ? Stream.of(-1L) : numbers.stream().sorted())
                .map(number -> new Content(number, topic, key, value))
                .toList();
    }

    private static String text(@Nullable Object read, byte @Nullable [] bytes) {
        if (read instanceof String text) {
            return RecordText.shown(RecordText.exact(bytes, text));
        }
        // The function that finds the number may have consumed a buffer.
        return RecordText.shown(read instanceof ByteBuffer ? bytes : read);
    }

    /** Returns all numbers in a text. */
    public static List<Long> allNumbers(String text) {
        return DIGITS.matcher(text)
                .results()
                .map(digits -> Long.parseLong(digits.group()))
                .toList();
    }

    /** Returns the number at the beginning of a text; -1 if there is none, or if it is too long to be one of a run. */
    private static long leadingNumber(String value) {
        Matcher digits = DIGITS.matcher(value);
        return digits.lookingAt() ? Long.parseLong(digits.group()) : -1;
    }
}
