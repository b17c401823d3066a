package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.TableStates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The states in which an application has stayed for the whole patience. A trial that leaves an equal one need not wait again. */
final class LongWaits {
    private final List<Wait> waits = new ArrayList<>();

    /**
     * @param outcome only its tables count
     * @param rest what else must be equal
     */
    record State(Outcome outcome, Object rest) {}

    /** @param keptQuerying true if the application has sent requests to a service meanwhile */
    record Wait(State state, boolean keptQuerying) {}

    void add(Wait wait) {
        waits.add(wait);
    }

    /** @param isQuerying true rules out a wait in which the application has sent nothing, for example because its relay had died */
    Optional<Wait> in(State state, boolean isQuerying) {
        return waits.stream()
                .filter(wait -> (wait.keptQuerying() || !isQuerying)
                        && wait.state().rest().equals(state.rest())
                        && TableStates.areEqual(wait.state().outcome(), state.outcome()))
                .max(Comparator.comparing(Wait::keptQuerying));
    }
}
