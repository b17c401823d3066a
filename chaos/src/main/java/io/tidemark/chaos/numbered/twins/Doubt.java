package io.tidemark.chaos.numbered.twins;

import io.tidemark.chaos.judge.report.Policy;
import io.tidemark.chaos.judge.report.Policy.Option;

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
 * @param narrower names only this kind of the difference, so that its line allows less. Either line allows it. Empty if there is none
 */
public record Doubt(String difference, String question, boolean hasSign, boolean isAssumedHarmless, String narrower) {
    public Doubt(String difference, String question, boolean hasSign, boolean isAssumedHarmless) {
        this(difference, question, hasSign, isAssumedHarmless, "");
    }

    /** Returns the name that the test has allowed, or else the one that it is offered. */
    public String nameIn(Policy policy) {
        boolean isNarrow = !narrower.isEmpty()
                && (policy.allows(narrower) || (policy.has(Option.NEEDS_ANSWERS) && !policy.allows(difference)));
        return isNarrow ? narrower : difference;
    }

    boolean convicts(Policy policy) {
        return !policy.allows(nameIn(policy)) && !(policy.has(Option.NEEDS_ANSWERS) ? hasSign : isAssumedHarmless);
    }

    boolean asks(Policy policy) {
        return hasSign || !convicts(policy);
    }

    Doubt assuming(boolean isHarmless) {
        return new Doubt(difference, question, hasSign, isHarmless, narrower);
    }

    Doubt narrowedTo(String name) {
        return new Doubt(difference, question, hasSign, isAssumedHarmless, name);
    }
}
