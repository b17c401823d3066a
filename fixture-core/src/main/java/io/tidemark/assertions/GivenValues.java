package io.tidemark.assertions;

import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.ReplicaRecord;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values that a test has passed to an assertion on text. Null matches only a tombstone. The text {@code "null"} matches a
 * tombstone too, unless the same call has a null.
 *
 * @param tombstone the text that stands for a tombstone in the comparison and in its message
 */
record GivenValues(List<String> texts, String tombstone) {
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

    List<String> textsOf(List<ReplicaRecord> records) {
        return records.stream()
                .map(record -> textOf(ReplicaRecords.exactValue(record)))
                .toList();
    }

    /** Returns the given values that the records have, or those that they lack. */
    List<String> filter(TopicRecords records, boolean isThere) {
        Set<String> seen = new HashSet<>(textsOf(records.inOrder()));
        return texts.stream().filter(text -> seen.contains(text) == isThere).toList();
    }

    /** Returns how the records differ from exactly the given values. */
    Mismatch mismatchOf(TopicRecords records) {
        List<String> seen = textsOf(records.inOrder());
        return mismatchOf(records, Difference.without(texts, seen), Difference.without(seen, texts));
    }

    Mismatch mismatchOf(TopicRecords records, List<String> missing, List<String> unexpected) {
        return new Mismatch.Values(records.name(), records.inOrder().size(), plain(missing), plain(unexpected));
    }

    /** The diagnosis knows a tombstone as {@code "null"}. */
    List<String> plain(List<String> values) {
        return values.stream()
                .map(value -> value.equals(tombstone) ? "null" : value)
                .toList();
    }
}
