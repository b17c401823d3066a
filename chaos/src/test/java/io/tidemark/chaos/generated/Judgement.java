package io.tidemark.chaos.generated;

import io.tidemark.chaos.Conclusion;
import java.util.List;
import java.util.Set;

/**
 * What the judge has said of one form, and what has really happened.
 *
 * @param lines the differences that the report offers to allow, in questions and in findings
 * @param hasTriedAll false if the run has stopped before its last trial
 */
record Judgement(Conclusion conclusion, Set<String> lines, boolean hasTriedAll, String report, List<Oracle.Harm> harm) {
    boolean passes() {
        return passes(conclusion);
    }

    static boolean passes(Conclusion conclusion) {
        return conclusion == Conclusion.HOLDS || conclusion == Conclusion.INDETERMINATE;
    }

    boolean isHarmed() {
        return !harm.isEmpty();
    }
}
