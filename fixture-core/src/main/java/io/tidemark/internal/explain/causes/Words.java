package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of records and clients in sentences. */
final class Words {
    private static final int LONGEST_NAME = 40;
    private static final int MOST_LISTED = 4;

    private Words() {}

    /** Names a record by its key, and by its value if that is all it has or is short. Values that hold configs are longer. */
    static String of(ReplicaRecord record) {
        String key = ReplicaRecords.exactKey(record);
        String value = String.valueOf(ReplicaRecords.exactValue(record));
        if (key == null) {
            return shown(value);
        }
        return value.length() > LONGEST_NAME / 2 || value.equals(key) ? shown(key) : shown(key) + "=" + shown(value);
    }

    static String shown(String text) {
        return text.isEmpty()
                ? "\"\""
                : Html.shortened(RecordText.printed(text), LONGEST_NAME).replaceAll("[\\t\\r\\n]", " ");
    }

    /** Shows a value, in quotes if it has several words that could be read as a part of the sentence. */
    static String inSentence(String text) {
        String shown = shown(text);
        return shown.contains(" ") && Character.isLetterOrDigit(shown.charAt(0)) ? '"' + shown + '"' : shown;
    }

    static String of(List<ReplicaRecord> records) {
        return of(records.getFirst()) + more(records.size() - 1);
    }

    static String of(Write write) {
        List<ReplicaRecord> records = write.records();
        int count = write.batch().recordCount();
        return records.isEmpty() ? "A batch of " + count(count, "record") : of(records.getFirst()) + more(count - 1);
    }

    private static String more(long count) {
        return count <= 0 ? "" : " (and " + count + " more)";
    }

    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Names an error, and says so if a fault has made it up. */
    static String of(ErrorCode error, boolean isInjected) {
        return error + (isInjected ? " (injected)" : "");
    }

    static String client(String clientId) {
        return "[" + clientId + "]";
    }

    static String of(ClientProfile client) {
        return client(client.id()) + (client.groupId().isEmpty() ? "" : " of group " + client.groupId());
    }

    static String listed(Stream<?> items) {
        List<String> all = items.map(Object::toString).distinct().toList();
        return listed(all, all.size());
    }

    /** @param count the number of all items, which begin with these */
    static String listed(List<?> first, long count) {
        return first.stream().limit(MOST_LISTED).map(Object::toString).collect(Collectors.joining(", "))
                + more(count - MOST_LISTED);
    }
}
