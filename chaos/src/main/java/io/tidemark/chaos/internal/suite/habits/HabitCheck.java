package io.tidemark.chaos.internal.suite.habits;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.suite.effects.JudgedHabits;
import io.tidemark.chaos.internal.suite.effects.Judgement;
import io.tidemark.chaos.internal.suite.habits.HabitSearch.Outcome;
import io.tidemark.chaos.internal.suite.repeat.FailureMark;
import io.tidemark.chaos.internal.suite.repeat.Repetitions;
import io.tidemark.chaos.internal.suite.report.EvidenceFiles;
import io.tidemark.chaos.internal.suite.report.Observation;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.internal.support.names.ProcessConsole;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gives the clusters of a test some habits while its method runs. If the test fails, it names the habits that matter. */
public final class HabitCheck {
    /** These change only when records come, and at which offsets. */
    private static final Set<Habit> OF_TIMING_OR_OFFSETS = Set.of(
            Habit.ONE_RECORD_PER_POLL, Habit.EMPTY_POLLS, Habit.SMALL_BATCHES, Habit.OFFSET_GAPS, Habit.LATE_ANSWERS);

    private final Repetitions repetitions;
    private final Set<Habit> habits;
    private final Duration limit;
    private final List<Begun> begun = new ArrayList<>();
    private final List<Observation> harms = new ArrayList<>();
    private final Set<Habit> met = EnumSet.noneOf(Habit.class);
    private String evidenceOfFailure = "";
    private String lastProblem = "";
    private Duration spent = Duration.ZERO;
    private @Nullable FailureWithHabits failure;
    private volatile @Nullable UnsupportedByBackendException refusal;

    private record Begun(Cluster cluster, JudgedHabits habits) {}

    public HabitCheck(Repetitions repetitions, Set<Habit> habits) {
        this.repetitions = repetitions;
        this.habits = habits;
        this.limit = Repetitions.limitOf(repetitions.test().settings(), HabitSearch.LIMIT);
    }

    /** Gives a cluster the habits until {@link #judge}. */
    public synchronized void begin(Cluster cluster) {
        if (!habits.isEmpty()) {
            repetitions.test().publish(TestFindings.GIVEN, HabitSearch.names(habits));
            try {
                begun.add(new Begun(cluster, JudgedHabits.on(cluster, habits)));
            } catch (UnsupportedByBackendException e) {
                refusal = e;
            }
        }
    }

    /** Runs the test method. A backend without habits is refused only afterwards, because that may skip the test and must not hide its failure. */
    public void around(TestBody method) throws Throwable {
        try {
            method.run();
        } catch (Exception | AssertionError e) {
            throw e instanceof UnsupportedByBackendException
                            || repetitions.test().isAbort(e)
                    ? e
                    : onFailure(e);
        }
        UnsupportedByBackendException refused = refusal;
        if (refused != null) {
            throw refused;
        }
    }

    private synchronized Throwable onFailure(Throwable thrown) {
        if (repetitions.test().isRepetition()) {
            markOf(thrown).entries().forEach(repetitions.test()::publish);
        } else if (!begun.isEmpty()) {
            failure = new FailureWithHabits("The test has failed with " + HabitSearch.option(habits), thrown);
            return failure;
        }
        return thrown;
    }

    private FailureMark markOf(Throwable thrown) {
        return FailureMark.of(thrown, repetitions.test().declaringClass());
    }

    /** Ends the habits, and publishes what they have shown. */
    public synchronized void judge() {
        Closing closing = new Closing();
        begun.forEach(each -> closing.run(() -> {
            try (var _ = each.habits()) {
                if (!repetitions.test().isRepetition()) {
                    judge(each);
                }
            }
        }));
        begun.clear();
        closing.rethrow("end the habits of the test");
    }

    private void judge(Begun each) {
        EvidenceFiles evidence = repetitions.evidenceOf(each.cluster());
        if (failure != null && evidenceOfFailure.isEmpty()) {
            // Before the judgement, which delivers records again.
            evidenceOfFailure = evidence.ofFailure(repetitions.test().id(), Objects.requireNonNull(failure.getCause()));
        }
        Judgement judgement = each.habits().end();
        harms.addAll(TestFindings.publish(judgement, evidence::ofSubject, repetitions.test()::publish));
        met.addAll(judgement.met());
    }

    /** Repeats a failed test, or fails one that has passed in spite of harm. */
    public synchronized void afterTest() {
        if (failure != null) {
            explain(failure);
        } else if (!harms.isEmpty()) {
            throw TestFindings.failureOf(
                    harms.stream().map(Observation::inOneLine).toList());
        }
    }

    private void explain(FailureWithHabits failed) {
        FailureMark mark = markOf(Objects.requireNonNull(failed.getCause()));
        List<Habit> metFirst = habits.stream()
                .sorted(Comparator.comparing(habit -> !met.contains(habit)))
                .toList();
        HabitSearch search = new HabitSearch(metFirst, some -> repeat(some, mark));
        String result = limit.isZero()
                ? failed.summary + ". No habit was searched, because " + HabitSearch.LIMIT + " is 0"
                : search.run();
        if (search.cause().isEmpty() && !lastProblem.isEmpty()) {
            result += " (" + lastProblem + ")";
        }
        failed.summary = result
                + (harms.isEmpty()
                        ? ""
                        : harms.stream()
                                .map(Observation::inOneLine)
                                .collect(Collectors.joining(" ", ". Harm was seen [", "]")));
        Observation seen;
        if (search.cause().isEmpty()) {
            String advice = limit.isZero() ? HabitSearch.byHand(metFirst) : search.advice();
            failed.summary += ". " + advice + " Its failure was";
            seen = Observation.of(Section.UNEXPLAINED, result + ".")
                    .withCure(harms.isEmpty() ? advice : "Mend the harm that was seen in this test. " + advice);
        } else {
            Section section = OF_TIMING_OR_OFFSETS.containsAll(search.cause()) ? Section.TIMING : Section.RECOVERY;
            seen = Observation.of(section, result + ".").withCure(Cures.of(search.cause()));
        }
        seen.withEvidence(evidenceOfFailure).publish(repetitions.test()::publish);
    }

    /** Runs the test with some habits, within the time that is left. */
    private Outcome repeat(List<Habit> some, FailureMark first) {
        Optional<String> obstacle = repetitions.test().obstacle();
        if (obstacle.isPresent()) {
            lastProblem = obstacle.get();
            return Outcome.NO_RESULT;
        }
        Duration left = limit.minus(spent);
        if (left.toMillis() <= 0) {
            return Outcome.OUT_OF_TIME;
        }
        // Not logged: a build without a logger would seem to hang.
        ProcessConsole.println("Tidemark repeats the failed test "
                + Secrets.UNKNOWN.hide(repetitions.test().displayName()) + " with " + HabitSearch.option(some)
                + "; the search ends within " + left.toSeconds() + " s");
        long startNanos = SystemTime.nanos();
        Repetitions.Result result = repetitions.run(Habit.PROPERTY, HabitSearch.names(some), left);
        spent = spent.plusNanos(SystemTime.nanos() - startNanos);
        if (result.problem().isEmpty()) {
            return Outcome.PASSED;
        }
        if (spent.compareTo(limit) >= 0) {
            return Outcome.OUT_OF_TIME;
        }
        Optional<FailureMark> again = FailureMark.in(result.entries());
        if (again.isEmpty()) {
            lastProblem = "it failed outside the test method: ";
        } else if (some.isEmpty() && repetitions.test().isOrdered()) {
            lastProblem = "the tests of its class have an order, and alone it failed: ";
        } else if (some.isEmpty()
                ? again.get().equals(first)
                : again.get().place().equals(first.place())) {
            // With fewer habits, the same assertion may find other values. To clear all habits, it must find the same
            // ones.
            return Outcome.FAILED;
        } else {
            lastProblem = "it failed in another way: ";
        }
        lastProblem += result.problem().get();
        return Outcome.NO_RESULT;
    }

    /** The failure of the test. The runner has it before the repetitions, and reports it after them. */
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
