package io.tidemark.assertions;

import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The key whose records an assertion checks. */
record SelectedKey(String shown, Predicate<ReplicaRecord> matches) {
    static SelectedKey of(byte[] key) {
        byte[] bytes = key.clone();
        return new SelectedKey(shown(bytes), record -> Arrays.equals(bytes, record.key()));
    }

    /** Its test throws for a key that is no text. The text "42" would miss the number 42, so that a claim on no records would pass. */
    static SelectedKey of(String text) {
        return new SelectedKey(shown(text), record -> {
            String key = ReplicaRecords.exactKey(record);
            if (key != null && !key.equals(text) && !RecordText.printed(key).equals(key)) {
                throw new IllegalStateException("the topic has the key " + shown(key)
                        + ", which is no text. Pass the bytes from the serializer to withKey");
            }
            return text.equals(key);
        });
    }

    static String shown(@Nullable Object key) {
        return Difference.shortened(RecordText.line(RecordText.printed(key)));
    }
}
