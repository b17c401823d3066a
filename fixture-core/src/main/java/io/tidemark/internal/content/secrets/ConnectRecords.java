package io.tidemark.internal.content.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.LogRecord;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds configs in the records that Kafka Connect writes for itself. It goes by their keys and values, because the topics
 * can have any name, and the workers need not be the fixture's.
 */
final class ConnectRecords {
    private static final Pattern SOURCE_PARTITION = Pattern.compile("\\[\"[^\"]++\",\\{.*}]");

    private static final String CONNECTOR = "connector-";

    private ConnectRecords() {}

    static void forEachConfig(LogRecord record, BiConsumer<String, String> take) {
        if (isConfig(text(record.key()), record.value())) {
            JsonStrings.forEach(text(record.value()), take);
        }
    }

    /** Updates the names of the hidden settings of each connector with the next record of a log. */
    static void trackHidden(LogRecord record, Map<String, SortedSet<String>> byConnector) {
        String key = text(record.key());
        if (key.startsWith(CONNECTOR)) {
            SortedSet<String> names = new TreeSet<>();
            forEachConfig(record, (name, value) -> {
                if (value.equals(SecretRule.HIDDEN)) {
                    names.add(name);
                }
            });
            byConnector.compute(key.substring(CONNECTOR.length()), (name, earlier) -> names.isEmpty() ? null : names);
        }
    }

    /** Returns an equal record if it has no secret. */
    static LogRecord hide(LogRecord record, Secrets secrets) {
        String key = text(record.key());
        ByteBuf value = record.value();
        if (isConfig(key, value)) {
            value = replace(
                    value, (name, text) -> SecretRule.hidesOfConnector(name, text, secrets) ? SecretRule.HIDDEN : text);
        } else if (key.equals("session-key") && text(value).contains("\"creation-timestamp\"")) {
            value = replace(value, (name, text) -> name.equals("key") ? SecretRule.HIDDEN : text);
        } else if (key.startsWith("status-") && text(value).contains("\"worker_id\"")) {
            value = replace(value, (name, text) -> secrets.andKnown().hide(text));
        }
        return new LogRecord(
                record.offset(),
                record.timestamp(),
                record.sequence(),
                SOURCE_PARTITION.matcher(key).matches()
                        ? replace(record.key(), (name, text) -> secrets.hideInSetting(text))
                        : record.key(),
                value,
                record.headers().stream()
                        .map(header -> hideError(header, secrets))
                        .toList());
    }

    /** A dead letter has the exception of its connector (KIP-298). */
    private static LogRecord.Header hideError(LogRecord.Header header, Secrets secrets) {
        byte[] value = header.value();
        return value != null && header.key().startsWith("__connect.errors.exception.")
                ? new LogRecord.Header(
                        header.key(),
                        secrets.andKnown().hide(new String(value, UTF_8)).getBytes(UTF_8))
                : header;
    }

    private static boolean isConfig(String key, @Nullable ByteBuf value) {
        return (key.startsWith(CONNECTOR) && text(value).contains("\"connector.class\""))
                || (key.startsWith("task-") && text(value).contains("\"task.class\""));
    }

    private static @Nullable ByteBuf replace(@Nullable ByteBuf json, BinaryOperator<String> change) {
        String changed = JsonStrings.replace(text(json), change);
        return changed.equals(text(json)) ? json : Unpooled.wrappedBuffer(changed.getBytes(UTF_8));
    }

    private static String text(@Nullable ByteBuf bytes) {
        return bytes == null ? "" : bytes.toString(UTF_8);
    }
}
