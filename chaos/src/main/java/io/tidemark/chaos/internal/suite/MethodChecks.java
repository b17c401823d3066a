package io.tidemark.chaos.internal.suite;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.suite.habits.HabitCheck;
import io.tidemark.chaos.internal.suite.incidents.IncidentCheck;
import io.tidemark.chaos.internal.suite.nearmiss.NearMissCheck;
import io.tidemark.chaos.internal.suite.repeat.CheckedTest;
import io.tidemark.chaos.internal.suite.repeat.Repetitions;
import io.tidemark.settings.Habit;
import io.tidemark.settings.Incident;
import io.tidemark.settings.NearMisses;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The habits, the incident and the search for near misses of one test method. Its runner calls each step, in this order. */
public final class MethodChecks {
    private final HabitCheck habits;
    private final NearMissCheck nearMisses;
    private final Optional<IncidentCheck> incident;
    private final Optional<String> obstacleToIncidents;

    /**
     * @param incidents as the user has typed them
     * @param hasOwnFaults true if the test injects faults itself, or is replayed
     */
    public MethodChecks(CheckedTest test, Set<Habit> habits, String incidents, boolean hasOwnFaults) {
        Repetitions repetitions = new Repetitions(test);
        this.habits = new HabitCheck(repetitions, habits);
        this.nearMisses = new NearMissCheck(repetitions);
        boolean isForOthers = test.isRepetition() && !IncidentCheck.isOrderedFor(test);
        this.incident = Optional.of(Incident.parse(incidents))
                .filter(chosen -> !chosen.isEmpty() && !isForOthers)
                .map(chosen -> new IncidentCheck(test, chosen));
        this.obstacleToIncidents = Optional.of("the test has habits, a replay or faults of its own")
                .filter(any -> hasOwnFaults || !habits.isEmpty());
    }

    /**
     * Runs the test method.
     *
     * @param clusters all clusters of the test in a fixed order, none of them with {@link NearMisses#DEFAULT}
     */
    public void around(Map<Cluster, NearMisses> clusters, TestBody method) throws Throwable {
        clusters.keySet().forEach(habits::begin);
        TestBody watched = () -> habits.around(() -> nearMisses.around(clusters, method));
        if (incident.isPresent() && obstacleToIncidents.isEmpty()) {
            incident.get().around(clusters.keySet(), watched);
        } else {
            incident.filter(any -> !clusters.isEmpty()).ifPresent(check -> obstacleToIncidents.ifPresent(check::skip));
            watched.run();
        }
    }

    /** Returns a failure of the test method with the facts of its incident, if it has had one. */
    public Throwable withFacts(Throwable failure) {
        return incident.map(check -> check.withFacts(failure)).orElse(failure);
    }

    /** Adds a cluster that the test method starts. */
    public void onStart(Cluster cluster, NearMisses consequence) {
        habits.begin(cluster);
        nearMisses.skip(consequence);
        incident.ifPresent(check -> check.skip("the test method starts its broker"));
    }

    /** Ends the habits and judges: outside the timeout of the test, and before its application is stopped. */
    public void afterMethod() {
        incident.ifPresent(IncidentCheck::afterMethod);
        habits.judge();
    }

    /** Repeats the test if that is needed. This is called after its {@code @AfterEach} methods, which stop its application. */
    public void afterTest() {
        incident.ifPresent(IncidentCheck::afterTest);
        habits.afterTest();
        nearMisses.afterTest();
    }
}
