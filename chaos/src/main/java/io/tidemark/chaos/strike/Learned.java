package io.tidemark.chaos.strike;

import io.tidemark.chaos.strike.Cycle.Membership;
import io.tidemark.chaos.strike.Step.Role;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What all instances of one application have shown. Guarded by {@link Traffic}. */
final class Learned {
    private static final int MOST_STEPS = 24;
    /** A commit that follows the last step within this time belongs to its batch. */
    private static final Duration PROMPT = Duration.ofMillis(150);

    private static final Duration BETWEEN_STEPS = Duration.ofMillis(30);
    private static final Duration UNTIL_A_CERTAIN_COMMIT = Duration.ofSeconds(3);

    Membership membership = Membership.NONE;
    boolean awaitsCommit;
    boolean usesServices;
    boolean hasCommits;

    private final Set<Step> steps = new LinkedHashSet<>();
    private boolean isLearning;
    private boolean hasLearned;
    private boolean isCutShort;
    /** How many more commits were prompt than late. */
    private int promptCommits;

    void learn(boolean isOn) {
        isLearning = isOn;
        hasLearned = !isOn;
        if (hasLearned && (awaitsCommit || promptCommits == 1)) {
            promptCommits = 0;
        }
    }

    /** @param isSource true if the application fetches no input */
    void onStep(Activity instance, Step step, boolean isSource) {
        boolean isCommit = step.role() == Role.COMMIT;
        hasCommits |= isCommit;
        if (isCommit && !hasLearned) {
            promptCommits += step.isInTransaction() || !Waits.hasPassed(PROMPT, instance.stepNanos) ? 1 : -1;
        }
        // The order of the steps is right only from the beginning of a batch.
        boolean hasBegun = isSource || step.role() == Role.FETCH || !steps.isEmpty();
        if (hasBegun && (isLearning || (hasLearned && isCommit)) && !steps.contains(step)) {
            if (steps.size() < MOST_STEPS || !step.isOutput()) {
                steps.add(step);
            } else {
                isCutShort = true;
            }
        }
    }

    Cycle cycle() {
        return new Cycle(List.copyOf(steps), membership, promptCommits > 0, isCutShort);
    }

    boolean isAtRest(Activity instance) {
        Duration quiet = BETWEEN_STEPS;
        if (instance.isInBatch && promptCommits > 0) {
            quiet = UNTIL_A_CERTAIN_COMMIT;
        } else if (instance.awaitsCommit && (promptCommits > 0 || !hasLearned)) {
            quiet = Striker.MOMENT;
        }
        return Waits.hasPassed(quiet, instance.stepNanos);
    }
}
