package io.tidemark.chaos.internal.killtests;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.time.SystemTime;
import java.util.List;
import java.util.Optional;

/** Plays a test with one fault at one request of the application, and says what has become of it. */
final class FaultRun implements TestRun {
    private final Trial trial;
    private final RunWithoutKill expected;
    private final KillSequence sequence;

    private volatile TrialResult result;
    private volatile Optional<Violation> violation = Optional.empty();

    FaultRun(Trial trial, RunWithoutKill expected, KillSequence sequence) {
        this.trial = trial;
        this.expected = expected;
        this.sequence = sequence;
        this.result = trial.result(false, Outcome.SURVIVED, trial.name());
    }

    @Override
    public String name() {
        return trial.name();
    }

    /** Returns how the run has ended. */
    TrialResult result() {
        return result;
    }

    Optional<Violation> violation() {
        return violation;
    }

    @Override
    public String play(List<?> arguments, TestBody test) throws Throwable {
        long startNanos = SystemTime.nanos();
        Deployment application = sequence.application.apply(arguments);
        RepeatedRun run = new RepeatedRun(trial, expected, application, test);
        try {
            play(run, application.cluster);
        } catch (AssertionError e) {
            result = result.with(Outcome.HARMED, result.story());
            List<String> code = run.hit().map(TriggeredRequest::code).orElse(List.of());
            violation = Optional.of(new Violation(
                            Damage.FAILED_TEST, -1, "", "", String.valueOf(e.getMessage()), List.of(), List.of())
                    .explained(
                            new Cause("appeared after: " + result.story(), name(), trial.stepName(), code, "", "", ""),
                            run.way));
            throw e;
        } finally {
            result = result.since(startNanos);
        }
        return result.wasInjected() ? "" : result.story();
    }

    private void play(RepeatedRun run, Cluster cluster) throws Throwable {
        try {
            run.play();
        } catch (RepeatedRun.FaultFailure e) {
            throw e;
        } catch (Throwable failure) {
            if (run.hasFoundLoss()) {
                expected.requireSameRecords(name(), cluster);
            }
            // It says nothing of records: the test has ended early, so those that are missing might still have come.
            Object cause =
                    failure instanceof AssertionError && failure.getMessage() != null ? failure.getMessage() : failure;
            throw run.hit().isEmpty() ? failure : new AssertionError(name() + ": " + cause, failure);
        } finally {
            result = run.result;
        }
        if (result.wasInjected()) {
            expected.requireSameRecords(name(), cluster);
            try {
                run.requireClaims();
            } catch (AssertionError e) {
                throw new AssertionError(name() + ": " + e.getMessage(), e);
            }
        }
    }
}
