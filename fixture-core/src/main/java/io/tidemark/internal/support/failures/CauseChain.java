package io.tidemark.internal.support.failures;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Walks from an error to its root cause. A chain that is a circle ends before its first repetition. */
public final class CauseChain {
    /** Limits the length of a chain, because an exception may compute its causes. */
    private static final int MAX_CAUSES = 1_000;

    private CauseChain() {}

    /** Returns an error and its causes, the root last. */
    public static List<Throwable> of(@Nullable Throwable error) {
        return of(error, Throwable::getCause);
    }

    /** @param causeOf returns the error that another one wraps, or null */
    public static List<Throwable> of(@Nullable Throwable error, Function<Throwable, @Nullable Throwable> causeOf) {
        List<Throwable> chain = new ArrayList<>();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable next = error;
                next != null && chain.size() < MAX_CAUSES && seen.add(next);
                next = causeOf.apply(next)) {
            chain.add(next);
        }
        return chain;
    }

    /** Returns the last cause of an error, or the error itself if it has none. */
    public static Throwable rootOf(Throwable error) {
        List<Throwable> chain = of(error);
        return chain.getLast();
    }
}
