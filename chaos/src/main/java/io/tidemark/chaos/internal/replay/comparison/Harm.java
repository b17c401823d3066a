package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import java.util.List;

/** What a fault has done to one place, without the values. It is equal for all trials that show one mistake there. */
public record Harm(Target place, Guarantee guarantee, Sort sort) {
    /** Harm of different sorts belongs to different mistakes, even if one fault shows both. */
    public enum Sort {
        LOSS,
        /** A loss after a failed request to a service, which arises in the error handling. */
        LOSS_AT_SERVICE,
        CHANGE,
        ORDER,
        REPEAT,
        DEAD_LETTER
    }

    /**
     * The confirmation of a mistake. Findings with equal proofs show the same mistake.
     *
     * @param fault the name of the fault that has shown each harm of the mistake twice, around an undisturbed run without it
     */
    public record Proof(String fault, Sort sort) {}

    /** @param ofTrial all harm of the same trial */
    public static Harm of(Difference one, Fault fault, List<Difference> ofTrial) {
        // A total that falls short belongs to the loss of its trial.
        boolean isLoss = one.guarantee() == Guarantee.LOST
                || (one.mayHeal()
                        && one.form() == Difference.Form.OTHER_VALUE
                        && ofTrial.stream().anyMatch(other -> other.guarantee() == Guarantee.LOST));
        Sort sort = switch (isLoss ? Guarantee.LOST : one.guarantee()) {
            case LOST -> fault.failsService() ? Sort.LOSS_AT_SERVICE : Sort.LOSS;
            case AT_LEAST_ONCE -> Sort.REPEAT;
            case DEAD_LETTER -> Sort.DEAD_LETTER;
            default -> one.form() == Difference.Form.OTHER_ORDER ? Sort.ORDER : Sort.CHANGE;
        };
        return new Harm(one.target(), one.guarantee(), sort);
    }

    public boolean isLossOrChange() {
        return guarantee == Guarantee.LOST || guarantee == Guarantee.CHANGED;
    }
}
