package io.tidemark.junit5.internal.repeat;

import io.tidemark.Cluster;
import io.tidemark.settings.Habit;
import io.tidemark.settings.NearMisses;
import io.tidemark.spi.TestRun;
import java.util.Map;
import java.util.Set;

/** The habits and the search for near misses of one test method of Jupiter. An extension calls each step, in this order. */
public final class MethodChecks {
    private final HabitCheck habits;
    private final NearMissCheck nearMisses;

    public MethodChecks(Repetitions repetitions, Set<Habit> habits) {
        this.habits = new HabitCheck(repetitions, habits);
        this.nearMisses = new NearMissCheck(repetitions);
    }

    /**
     * Runs the test method.
     *
     * @param clusters all clusters of the test in a fixed order, none of them with {@link NearMisses#DEFAULT}
     */
    public void around(Map<Cluster, NearMisses> clusters, TestRun.Body method) throws Throwable {
        clusters.keySet().forEach(habits::begin);
        habits.around(() -> nearMisses.around(clusters, method));
    }

    /** Adds a cluster that the test method starts. */
    public void onStart(Cluster cluster, NearMisses consequence) {
        habits.begin(cluster);
        nearMisses.skip(consequence);
    }

    /** Ends the habits and judges: outside the timeout of the test, and before its application is stopped. */
    public void afterMethod() {
        habits.judge();
    }

    /** Repeats the test if that is needed. This is called after its {@code @AfterEach} methods, which stop its application. */
    public void afterTest() {
        habits.afterTest();
        nearMisses.afterTest();
    }
}
