package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.content.files.RecordScan;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * What a {@link ProcessingProof} is about. If no running test is known, everything counts as part of the test.
 *
 * @param inputs the topics whose records need a reader; the first is the one that the test writes to
 * @param groups the only groups that count; empty if the test has named none
 * @param output the topic that the assertion checks
 * @param needsNewInput true if input from before the test proves nothing
 * @param newRecords selects the records of a log that were appended during the test
 * @param extraWaits the times of the {@link ExtraWaits} for the same inputs and output
 */
public record ProofScope(
        List<String> inputs,
        List<String> groups,
        String output,
        boolean needsNewInput,
        Predicate<When> isInTest,
        BiFunction<PartitionState, RecordScan, RecordScan> newRecords,
        List<Predicate<When>> extraWaits) {
    /** An assertion on the input itself names no output, so a send to any topic may be a part of the work. */
    boolean mayBeOutput(String topic) {
        return topic.equals(output) || inputs.contains(output);
    }

    boolean isOnlyOutput(String topic) {
        return topic.equals(output) && !inputs.contains(topic);
    }
}
