package io.tidemark.diagnosis;

import io.tidemark.Cluster;
import io.tidemark.HabitControl;
import io.tidemark.account.Mismatch;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** Remembers what the assertions on a cluster have found, so that their errors need not carry it. Thread-safe. */
public final class FailedAssertions {
    private final Map<Throwable, Mismatch> mismatches = Collections.synchronizedMap(new WeakHashMap<>());

    /** Notes that an assertion fails now, and returns its error unchanged. */
    public static AssertionError note(Cluster cluster, AssertionError error, Mismatch mismatch) {
        HabitControl.attached(cluster, FailedAssertions.class, FailedAssertions::new)
                .mismatches
                .put(error, mismatch);
        return error;
    }
}
