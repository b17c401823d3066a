package io.tidemark.chaos.judge.report;

import io.tidemark.secrets.Secrets;
import java.util.Set;

/**
 * What the test says about open questions.
 *
 * @param isStrict true if an open question keeps the verdict from holding; false if each gets its assumed answer
 * @param allowed the differences that the test has declared harmless, as questions name them
 */
public record Policy(boolean isStrict, Set<String> allowed) {
    public static final Policy LENIENT = new Policy(false, Set.of());

    public Policy {
        allowed = Set.copyOf(allowed);
    }

    /** A report prints a difference without what looks like a secret, and that is what a test has. */
    public boolean allows(String difference) {
        return !allowed.isEmpty() && allowed.contains(Secrets.UNKNOWN.hide(difference));
    }
}
