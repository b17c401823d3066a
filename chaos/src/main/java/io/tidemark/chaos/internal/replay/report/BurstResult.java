package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import java.util.List;
import java.util.Map;

/**
 * What the replays of one burst of input have shown. The console, the page and the failure of a test are views of it.
 *
 * @param input for example {@code 1 record to orders}
 * @param trials what was tried and what was not
 * @param explained each finding that a fault has caused, with its cure and the way of its record
 * @param needsMoreInput the mistakes that this input cannot show
 * @param sameStepsAs the test that has caused the same steps, so that this burst got no faults; else empty
 */
public record BurstResult(
        String input,
        Guarantees guarantees,
        Report trials,
        Map<Finding, Violation> explained,
        List<String> needsMoreInput,
        String sameStepsAs) {
    /** Returns the number of faults that were injected. */
    public long faults() {
        return trials.trials().stream().filter(TrialResult::wasInjected).count();
    }
}
