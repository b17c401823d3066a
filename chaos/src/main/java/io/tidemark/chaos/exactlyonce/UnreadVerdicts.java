package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.TestMistakes;
import io.tidemark.internal.support.failures.Mistake;
import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Fails a test at its end if it has asked for a verdict and never looked at it, because it would pass whatever the verdict says. */
final class UnreadVerdicts {
    private UnreadVerdicts() {}

    /** Returns the verdict. Call it from the method that the test has called. */
    static <V> V watch(Cluster cluster, V verdict, Predicate<V> wasRead) {
        String caller = StackWalker.getInstance()
                .walk(frames -> frames.skip(2).findFirst())
                .map(frame -> " at " + frame.toStackTraceElement())
                .orElse("");
        Mistake mistake = new Mistake(
                "verdict()" + caller,
                "has checked nothing, because its result was never looked at. Call assertHolds() on the result, or assert on its"
                        + " findings(), before the test ends and the cluster is closed");
        TestMistakes.of(cluster)
                .suspect(() -> wasRead.test(verdict) || isBeingReturned(verdict.getClass())
                        ? Optional.empty()
                        : Optional.of(mistake));
        return verdict;
    }

    /**
     * Returns true if this thread closes a cluster in a method that returns a verdict, or a record with one. The caller of that method
     * can look only afterwards.
     */
    private static boolean isBeingReturned(Class<?> verdict) {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.dropWhile(frame -> !closesACluster(frame))
                        .map(frame -> frame.getMethodType().returnType())
                        .filter(type -> type != void.class)
                        .findFirst())
                .filter(type -> type == verdict
                        || (type.isRecord()
                                && Stream.of(type.getRecordComponents()).anyMatch(part -> part.getType() == verdict)))
                .isPresent();
    }

    private static boolean closesACluster(StackFrame frame) {
        return frame.getClassName().equals(Cluster.class.getName())
                && frame.getMethodName().equals("close");
    }
}
