package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.result.Policy;

/**
 * Why a deviation is not simply a finding, and how a test can allow it.
 *
 * <p>With a sign that it is harmless, it is a question. Without one, it is a finding that the test can allow.
 *
 * @param difference names it for {@code allowing(...)}. Tests contain these texts, so none may ever change
 * @param hasSign true if a name, a status or the like suggests that it is harmless
 * @param mayBeNoise true if it becomes a question when it also happens without a fault. Otherwise its place is then not compared
 * @param narrower is offered in its place, because it says more about what was seen. Either line allows it. Empty if there is none
 */
public record Doubt(String difference, String question, boolean hasSign, boolean mayBeNoise, String narrower) {
    public Doubt(String difference, String question, boolean hasSign, boolean mayBeNoise) {
        this(difference, question, hasSign, mayBeNoise, "");
    }

    /** Returns the name that the test has allowed, or else the one that it is offered. */
    public String nameIn(Policy policy) {
        boolean isNarrow = !narrower.isEmpty() && (policy.allows(narrower) || !policy.allows(difference));
        return isNarrow ? narrower : difference;
    }

    boolean convicts(Policy policy) {
        return !hasSign && !policy.allows(nameIn(policy));
    }

    /** Returns true if the difference, when it happens without a fault, shows that no fault can be blamed for it. */
    boolean isNoiseWithoutFault(Policy policy) {
        return !(hasSign && mayBeNoise) && !policy.allows(nameIn(policy));
    }

    boolean asks(Policy policy) {
        return hasSign || !convicts(policy);
    }

    Doubt asNoise(boolean isPossible) {
        return new Doubt(difference, question, hasSign, isPossible, narrower);
    }

    Doubt named(String name) {
        return new Doubt(name, question, hasSign, mayBeNoise);
    }

    Doubt narrowedTo(String name) {
        return new Doubt(difference, question, hasSign, mayBeNoise, name);
    }
}
