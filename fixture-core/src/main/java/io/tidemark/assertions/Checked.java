package io.tidemark.assertions;

import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.PartitionState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one look at the records of a topic. Its text ends the message of a failure.
 *
 * @param miss null if the claim holds
 */
record Checked(TopicRecords records, @Nullable Miss miss, boolean showsHeaders) implements TopicAssert.OfTopic {
    Checked(TopicRecords records, @Nullable Miss miss) {
        this(records, miss, false);
    }

    Checked showingHeaders() {
        return new Checked(records, miss, true);
    }

    @Nullable
    Mismatch mismatch() {
        try {
            return miss == null ? null : miss.mismatch().get();
        } catch (RuntimeException cannotBeReadAgain) {
            return null;
        }
    }

    @Override
    public List<PartitionState> partitions() {
        return records.logs().partitions();
    }

    @Override
    public String toString() {
        return records.text(showsHeaders);
    }
}
