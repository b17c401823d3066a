package io.tidemark.chaos.strike;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is known about the work of one application.
 *
 * @param steps its steps, in the order in which they were first seen
 * @param commitsPromptly true if it commits after each batch, and not by a timer
 * @param isCutShort true if it has more steps than are kept
 */
public record Cycle(List<Step> steps, Membership membership, boolean commitsPromptly, boolean isCutShort) {
    /** The kind of group that the application is in. */
    public enum Membership {
        NONE,
        CLASSIC,
        /** The consumer or the streams protocol. */
        INCREMENTAL,
        SHARE
    }

    Stream<Step> with(Step.Role role) {
        return steps.stream().filter(step -> step.role() == role);
    }

    /** Returns true if the step comes by a timer, seconds after its records. */
    public boolean isPeriodic(Step step) {
        return step.role() == Step.Role.COMMIT && !step.isInTransaction() && !commitsPromptly;
    }

    /** Returns the steps that take effect apart from all others, so that a kill next to them may do harm. */
    List<Step> suspects() {
        return steps.stream()
                .filter(step -> !step.isInTransaction() && (step.isOutput() || step.role() == Step.Role.COMMIT))
                .toList();
    }
}
