package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.nodes.account.When;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The times in which assertions have had their proof, and have waited only for further groups. What these groups write meanwhile does
 * not lie between that input and that output, also for a later assertion. Thread-safe.
 */
public final class ExtraWaits {
    private final List<Extra> all = new CopyOnWriteArrayList<>();

    private record Extra(List<String> inputs, String output, long startNanos, CompletableFuture<Long> endNanos)
            implements Predicate<When> {
        @Override
        public boolean test(When when) {
            return when.nanos() - startNanos >= 0 && when.nanos() - endNanos.getNow(when.nanos()) <= 0;
        }
    }

    /** Returns what ends the wait. */
    public Runnable begin(List<String> inputs, String output, long startNanos) {
        Extra wait = new Extra(inputs, output, startNanos, new CompletableFuture<>());
        all.add(wait);
        return () -> wait.endNanos().complete(System.nanoTime());
    }

    /** Returns a test for the moments of each wait. */
    public List<Predicate<When>> of(List<String> inputs, String output) {
        return all.stream()
                .filter(wait -> wait.inputs().equals(inputs) && wait.output().equals(output))
                .<Predicate<When>>map(wait -> wait)
                .toList();
    }
}
