package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.traffic.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What earlier trials have shown of the application at a step. Later ones need not wait to see it again. */
final class Reactions {
    private final Set<List<Object>> seen = new HashSet<>();

    enum Reaction {
        /** It sends no heartbeats while a request of the step is under way. */
        NO_HEARTBEATS,
        /** It takes no part in a rebalance until that request is answered. */
        WAITS_FOR_ITS_WORK,
        /** It does not come to the step again after an error, unless it is restarted. */
        NO_RETRY
    }

    boolean has(Reaction reaction, Step step) {
        return seen.contains(List.of(reaction, step));
    }

    void set(Reaction reaction, Step step, boolean isSeen) {
        if (isSeen) {
            seen.add(List.of(reaction, step));
        } else {
            seen.remove(List.of(reaction, step));
        }
    }
}
