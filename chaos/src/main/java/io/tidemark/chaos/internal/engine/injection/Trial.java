package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.traffic.Request;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One fault at one step.
 *
 * @param request the one request of this step that a repeated test is to meet; null for the next one with new input
 * @param name for example {@code a kill after PRODUCE to bills}; the same in each run
 */
public record Trial(StepFault fault, Step step, @Nullable Request request, String name) {
    public boolean isKill() {
        return fault.kind() == ClientFault.KILL;
    }

    public TrialResult missed(boolean isAtOutput) {
        return result(isAtOutput, TrialResult.Outcome.NOT_REACHED, "the application did not come to this step again");
    }

    public TrialResult result(boolean isAtOutput, TrialResult.Outcome outcome, String story) {
        TrialResult.Weight weight = isAtOutput ? TrialResult.Weight.AT_OUTPUT : TrialResult.Weight.DISTURBANCE;
        String column = request != null ? request.name() : step.nameInChain();
        return new TrialResult(
                new TrialResult.Label(name, fault.kind(), fault.words(), column, weight),
                outcome,
                story,
                Duration.ZERO);
    }
}
