package io.tidemark.chaos.judge.effects;

import io.tidemark.chaos.judge.report.Policy;

/**
 * Why a deviation is not simply a finding, and how a test can allow it.
 *
 * <pre>
 *                     verify()    verdict()
 * hasSign             question    question, and a finding unless it is assumed to be harmless
 * no sign             finding     question if it is assumed to be harmless, and else a finding
 * </pre>
 *
 * @param difference names it for {@code allowing(...)}. Tests contain these texts, so none may ever change
 * @param hasSign true if a name, a status or the like suggests that it is harmless
 * @param isAssumedHarmless true if {@code verdict()} lets it pass, as all releases have done
 */
public record Doubt(String difference, String question, boolean hasSign, boolean isAssumedHarmless) {
    boolean convicts(Policy policy) {
        return !policy.allows(difference) && !(policy.isStrict() ? hasSign : isAssumedHarmless);
    }

    boolean asks(Policy policy) {
        return hasSign || !convicts(policy);
    }

    Doubt assuming(boolean isHarmless) {
        return new Doubt(difference, question, hasSign, isHarmless);
    }
}
