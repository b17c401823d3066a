package io.tidemark.chaos.internal.engine.result;

import io.tidemark.internal.content.secrets.Secrets;
import java.util.Set;

/**
 * The answers that a test has given to the questions of its run.
 *
 * @param allowed the differences that the test has declared harmless, as questions name them
 */
public record Policy(Set<String> allowed) {
    public static final Policy ALLOWS_NOTHING = new Policy(Set.of());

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
