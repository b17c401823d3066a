package io.tidemark.junit5.repeat;

import io.tidemark.Cluster;
import io.tidemark.ClusterHabits;
import io.tidemark.broker.text.UserText;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.junit5.repeat.HabitSearch.Outcome;
import io.tidemark.settings.Habit;
import io.tidemark.spi.TestRun;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/** Gives the clusters of a test some habits while its method runs. If the test fails, it names the habits that matter. */
public final class HabitCheck {
    private final Repetitions repetitions;
    private final Set<Habit> habits;
    private final Duration limit;
    private Duration spent = Duration.ZERO;
    private @Nullable FailureWithHabits failure;

    public HabitCheck(Repetitions repetitions, Set<Habit> habits) {
        this.repetitions = repetitions;
        this.habits = habits;
        this.limit = parseLimit(
                repetitions.test().getConfigurationParameter(HabitSearch.LIMIT).orElse("300"));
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
                failure = new FailureWithHabits("The test has failed with " + HabitSearch.option(habits), e);
                throw failure;
            }
        }
    }

    /** Repeats a failed test. This is called after its {@code @AfterEach} methods, which stop its application. */
    public void afterTest() {
        if (failure == null || repetitions.isRepetition()) {
            return;
        }
        failure.summary = new HabitSearch(List.copyOf(habits), this::repeat).run();
    }

    /** Runs the test with some habits, within the time that is left. */
    private Outcome repeat(List<Habit> some) {
        Duration left = limit.minus(spent);
        if (left.toMillis() <= 0) {
            return Outcome.OUT_OF_TIME;
        }
        // Not logged: a build without a logger would seem to hang.
        System.err.println(
                "Tidemark repeats the failed test " + repetitions.test().getDisplayName() + " with "
                        + HabitSearch.option(some) + "; the search ends within " + left.toSeconds() + " s");
        long startNanos = System.nanoTime();
        boolean hasPassed =
                repetitions.run(Habit.PROPERTY, HabitSearch.names(some), left).hasPassed();
        spent = spent.plusNanos(System.nanoTime() - startNanos);
        if (hasPassed) {
            return Outcome.PASSED;
        }
        return spent.compareTo(limit) < 0 ? Outcome.FAILED : Outcome.OUT_OF_TIME;
    }

    private static Duration parseLimit(String seconds) {
        if (!UserText.strip(seconds).matches("\\d{1,9}")) {
            throw new ExtensionConfigurationException(
                    HabitSearch.LIMIT + " must be a number of seconds, or 0 for no search, but is [" + seconds + "]");
        }
        return Duration.ofSeconds(Long.parseLong(UserText.strip(seconds)));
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
