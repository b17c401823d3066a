package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.stores.Checkpoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides where the outcome of each replay of a burst begins. An instance may find work that the test's own had left to do, such as
 * rows in an outbox. Chance decides whether it does that before or after the input, so the outcome then includes its start. What each
 * start writes, and what comes from uncommitted earlier records, is left out.
 */
final class OutcomeStart {
    /** An application may write all the time. */
    private static final int MOST_WAITS = 5;

    private final Burst burst;
    private final StoreChanges tables;

    /** The first replay decides for all. */
    private Optional<Boolean> countsStart = Optional.empty();

    private boolean restsFirst;

    OutcomeStart(Burst burst, StoreChanges tables) {
        this.burst = burst;
        this.tables = tables;
    }

    /** Lets the instances finish what they have begun without input, if the outcome depends on that. */
    void awaitRest(RunningCopy run) {
        Traffic traffic = run.traffic;
        boolean waits = countsStart.isPresent()
                ? restsFirst
                : hasSent(traffic)
                        || !traffic.services().writes().isEmpty()
                        || !traffic.topics().isRead(burst.first().topic());
        for (int wait = 0; waits && wait < MOST_WAITS; wait++) {
            Object before = workOf(traffic);
            run.waits.until(Timing.MOMENT, () -> false);
            waits = !before.equals(workOf(traffic));
        }
    }

    private static Object workOf(Traffic traffic) {
        return List.of(
                traffic.fetches(),
                traffic.topics().written(),
                traffic.services().callCount());
    }

    private static boolean hasSent(Traffic traffic) {
        return !traffic.topics().written().isEmpty() || traffic.services().callCount() > 0;
    }

    /** Begins the outcome, and returns the index of its first HTTP request. */
    int begin(RunningCopy run) {
        Traffic traffic = run.traffic;
        Checkpoint restored = burst.start().stores();
        if (countsStart.isEmpty()) {
            boolean hasOldRecords = hasOldRecords(traffic);
            restsFirst = hasOldRecords && hasSent(traffic);
            countsStart = Optional.of(!hasOldRecords
                    && (hasSent(traffic) ? hasFoundWork(traffic, restored) : !tables.hasChangedSince(restored)));
        }
        // Before any undo, after which a relay sends its rows again.
        run.beginOutcome(countsStart.get());
        int calls = traffic.services().callCount();
        if (countsStart.get()) {
            tables.beginBeforeStart(restored, burst.end().stores());
            return 0;
        }
        tables.begin(restored, traffic.fetches() > 0);
        return calls;
    }

    /** Returns true if the outcome of this replay already has records or requests, although it has had no input. */
    boolean hasBegunWithWork(RunningCopy run) {
        return countsStart.orElse(false) && hasSent(run.traffic);
    }

    private boolean hasFoundWork(Traffic traffic, Checkpoint restored) {
        return tables.hasContinued(restored)
                || (!traffic.topics().written().isEmpty()
                        && !tables.workedOff(restored).isEmpty());
    }

    private boolean hasOldRecords(Traffic traffic) {
        Set<String> written = traffic.topics().written().keySet();
        return traffic.fetches() > 0
                && (burst.followsUncommitted(traffic.topics()::isRead)
                        || written.stream().noneMatch(traffic.topics()::isRead));
    }
}
