package io.tidemark.assertions;

import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.nodes.account.Mismatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says why a claim does not hold for the records of a topic. The suppliers are only called for the last look of a wait, and may read
 * the records again.
 *
 * @param verdict describes the records, and says whether waiting can help
 * @param details explains the miss
 * @param mismatch the same for the diagnosis
 * @param cause what the user's code has thrown
 */
record Miss(
        Verdict verdict,
        Supplier<String> details,
        Supplier<@Nullable Mismatch> mismatch,
        @Nullable Throwable cause) {
    /** @param actual describes the records, with {@code %s} for their count */
    static Miss ofCounted(
            String actual,
            long count,
            Supplier<String> details,
            Supplier<@Nullable Mismatch> mismatch,
            @Nullable Throwable cause) {
        String counted = TopicRecords.counted(count);
        return new Miss(new NotYet(count == 0 ? counted : actual.formatted(counted)), details, mismatch, cause);
    }
}
