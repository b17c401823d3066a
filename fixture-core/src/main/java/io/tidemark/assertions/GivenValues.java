package io.tidemark.assertions;

import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values that a test has passed to an assertion on text. Null matches only a tombstone. The text {@code "null"} matches a
 * tombstone too, unless the same call has a null.
 *
 * @param tombstone the text that stands for a tombstone in the comparison and in its message
 */
record GivenValues(List<String> texts, String tombstone) {
    /** Up to this number, comparing a text with the given ones is faster than its hash, which has to read all of it. */
    private static final int MAX_COMPARED = 16;

    /** Java passes a single null as the array itself. */
    static GivenValues of(@Nullable String @Nullable [] values) {
        List<@Nullable String> all = values == null ? Collections.singletonList(null) : Arrays.asList(values);
        String tombstone = all.contains(null) ? "<tombstone>" : "null";
        return new GivenValues(
                all.stream().map(value -> value == null ? tombstone : value).toList(), tombstone);
    }

    String textOf(@Nullable String value) {
        return value == null ? tombstone : value;
    }

    List<String> textsOf(List<String> values) {
        List<String> texts = new ArrayList<>(values.size());
        values.forEach(value -> texts.add(textOf(value)));
        return texts;
    }

    String textOf(ReplicaRecord record) {
        return textOf(ReplicaRecords.exactValue(record));
    }

    /** Returns an empty map in which texts are found quickly, if it gets about this many. */
    static <V> Map<String, V> mapFor(int count) {
        return count <= MAX_COMPARED ? new TreeMap<>() : new HashMap<>(count / 3 * 4 + 4);
    }

    Mismatch mismatchOf(String topic, long actualCount, List<String> missing, Sample unexpected) {
        return new Mismatch.Values(topic, actualCount, plain(missing), plain(unexpected.first()), unexpected.count());
    }

    /** The diagnosis knows a tombstone as {@code "null"}. */
    List<String> plain(List<String> values) {
        return values.stream()
                .map(value -> value.equals(tombstone) ? "null" : value)
                .toList();
    }
}
