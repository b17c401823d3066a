package io.tidemark.dropin.hooks;

import io.tidemark.ClusterHabits;
import io.tidemark.dropin.fixtures.StandIn;
import io.tidemark.dropin.fixtures.StandIns;
import io.tidemark.settings.Habit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Habits for one test, without a search for the one that matters. They are for clusters whose test cannot be repeated, and for
 * those that the test starts in its own thread.
 */
final class PlainHabits implements AutoCloseable {
    private final Set<Habit> habits;
    private final List<ClusterHabits> begun = new ArrayList<>();

    PlainHabits(Set<Habit> habits, List<StandIn> running) {
        this.habits = habits;
        running.forEach(this::begin);
        StandIns.onStartInThisThread(this::begin);
    }

    /** Says that near misses were asked for, and cannot be found. */
    static void warnOfNearMisses(String test, String reason) {
        LoggerFactory.getLogger(PlainHabits.class)
                .warn("Tidemark does not look for near misses in {}, which it cannot repeat: {}", test, reason);
    }

    private void begin(StandIn standIn) {
        if (!habits.isEmpty()) {
            begun.add(ClusterHabits.on(standIn.cluster(), habits));
        }
    }

    @Override
    public void close() {
        StandIns.onStartInThisThread(null);
        begun.forEach(ClusterHabits::close);
    }
}
