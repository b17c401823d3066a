package io.tidemark.junit5.repeat;

import io.tidemark.Cluster;
import io.tidemark.ClusterHabits;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.settings.Habit;
import io.tidemark.spi.TestRun;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Gives the clusters of a test some habits while its method runs. If the test fails, it names the habits that matter. */
public final class HabitCheck {
    private final Repetitions repetitions;
    private final Set<Habit> habits;
    private @Nullable FailureWithHabits failure;

    public HabitCheck(Repetitions repetitions, Set<Habit> habits) {
        this.repetitions = repetitions;
        this.habits = habits;
    }

    /** Runs the test method. */
    public void around(Iterator<Cluster> clusters, TestRun.Body method) throws Throwable {
        if (habits.isEmpty()) {
            method.run();
        } else if (clusters.hasNext()) {
            try (ClusterHabits unused = ClusterHabits.on(clusters.next(), habits)) {
                around(clusters, method);
            }
        } else {
            try {
                method.run();
            } catch (TestAbortedException | UnsupportedByBackendException e) {
                throw e;
            } catch (Exception | AssertionError e) {
                failure = new FailureWithHabits("The test has failed with " + option(habits), e);
                throw failure;
            }
        }
    }

    /** Repeats a failed test. This is called after its {@code @AfterEach} methods, which stop its application. */
    public void afterTest() {
        if (failure == null || repetitions.isRepetition()) {
            return;
        }
        List<Habit> all = List.copyOf(habits);
        if (failsWith(List.of())) {
            failure.summary = "The test also fails on a cluster without habits";
        } else if (failsWith(all)) {
            failure.summary = "The test fails only with " + option(HabitSearch.narrow(all, this::failsWith))
                    + ", which Kafka's contract allows";
        } else {
            failure.summary += ", and passed when it was repeated";
        }
    }

    private boolean failsWith(List<Habit> some) {
        return !repetitions
                .run(Habit.PROPERTY, some.isEmpty() ? "normal" : names(some))
                .hasPassed();
    }

    private static String option(Collection<Habit> some) {
        return Habit.PROPERTY + "=" + names(some);
    }

    private static String names(Collection<Habit> some) {
        return some.stream().map(Habit::toString).collect(Collectors.joining(","));
    }

    /** The failure of the test. JUnit has it before the repetitions, and reports it after them. */
    private static final class FailureWithHabits extends AssertionError {
        private static final long serialVersionUID = 1L;

        private String summary;

        FailureWithHabits(String summary, Throwable cause) {
            super(cause.toString(), cause);
            this.summary = summary;
            setStackTrace(cause.getStackTrace());
        }

        @Override
        public String getMessage() {
            return summary + ": " + super.getMessage();
        }
    }
}
