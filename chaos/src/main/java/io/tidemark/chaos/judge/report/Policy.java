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

    /** A test has a difference as a message has printed it, or as a page has, which also hides the known secrets. */
    public boolean allows(String difference) {
        if (allowed.isEmpty()) {
            return false;
        }
        String named = Secrets.UNKNOWN.hide(difference);
        return allowed.contains(named) || allowed.contains(Secrets.KNOWN.hide(named));
    }
}
