package io.tidemark.internal.modules;

import io.tidemark.Cluster;
import io.tidemark.TestMistakes;
import io.tidemark.internal.support.failures.Mistake;
import java.util.Optional;

/**
 * Fails a test for a call such as {@code eventually()} that no assertion has followed. A test may keep the result for later, so it
 * fails only at its end.
 *
 * <pre>{@code
 * Runnable onUse = UnusedWaits.note(cluster, "eventually()", WaitingAssert.class);
 * }</pre>
 */
public final class UnusedWaits {
    private UnusedWaits() {}

    /**
     * Notes a call, and returns what to run when an assertion follows it.
     *
     * @param called the class of the called method; its caller is the line of the test
     */
    public static Runnable note(Cluster cluster, String method, Class<?> called) {
        String line = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.skip(1)
                        .filter(frame -> !called.isAssignableFrom(frame.getDeclaringClass()))
                        .findFirst())
                .map(frame -> " at " + frame.toStackTraceElement())
                .orElse("");
        Mistake mistake = new Mistake(
                method + line,
                "has neither waited nor checked anything, because no assertion on the state has run after it. Add one, as in"
                        + " whenProcessed(\"orders\").hasRecords(1). To only wait for the application, use isProcessed(). satisfies(...) counts from AssertJ 3.22 on");
        return TestMistakes.of(cluster).suspect(() -> Optional.of(mistake));
    }
}
