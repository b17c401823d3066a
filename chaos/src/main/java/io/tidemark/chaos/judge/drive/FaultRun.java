package io.tidemark.chaos.judge.drive;

import io.tidemark.Cluster;
import io.tidemark.chaos.judge.inject.Nemesis;
import io.tidemark.chaos.judge.inject.Trial;
import io.tidemark.chaos.judge.inject.Workload;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Traffic;
import io.tidemark.chaos.judge.observe.Trigger;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.Exhibit;
import io.tidemark.chaos.judge.report.Moment;
import io.tidemark.chaos.judge.report.TrialResult;
import io.tidemark.chaos.judge.report.TrialResult.Outcome;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.judge.run.Waits;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.spi.TestRun;
import io.tidemark.waiting.Interruption;
import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of a test, with one fault at one request of the application. If the fault ends it, it is started again. */
final class FaultRun implements TestRun, Workload {
    /** The time for an application to close and to start again, also on a slow machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Trial trial;
    private final RunWithoutKill expected;
    private final KillSequence sequence;
    private final boolean areRecordsCompared;
    /** Completes at the end of the fault. */
    private final CompletableFuture<TrialResult> ended = new CompletableFuture<>();

    private volatile TrialResult result;
    private volatile Optional<Violation> violation = Optional.empty();
    private volatile List<String> code = List.of();
    private volatile List<Moment> way = List.of();
    private volatile @Nullable Interruption ofTest;

    FaultRun(Trial trial, RunWithoutKill expected, KillSequence sequence) {
        this.trial = trial;
        this.expected = expected;
        this.sequence = sequence;
        this.areRecordsCompared = !expected.settings.sameRecords().isEmpty();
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
    public String play(List<?> arguments, Body test) throws Throwable {
        long startNanos = SystemTime.nanos();
        try {
            play(sequence.application.apply(arguments), test);
        } catch (AssertionError e) {
            result = result.with(Outcome.HARMED, result.story());
            violation = Optional.of(new Violation(
                    Damage.FAILED_TEST,
                    -1,
                    "",
                    "",
                    String.valueOf(e.getMessage()),
                    List.of(),
                    List.of(),
                    new Cause("appeared after: " + result.story(), name(), code, "", "", ""),
                    way,
                    Set.of(),
                    Exhibit.NONE));
            throw e;
        } finally {
            result = result.since(startNanos);
        }
        return result.wasInjected() ? "" : result.story();
    }

    private void play(Deployment application, Body test) throws Throwable {
        Cluster cluster = application.cluster;
        Interruption losses = new Interruption();
        ofTest = losses;
        Trigger trigger = null;
        try (Session session = application.connect(expected.settings.clientId());
                application) {
            Nemesis nemesis =
                    new Nemesis(cluster, session.instances, session.traffic, new Waits(cluster::requireNoHalt), this);
            trigger = nemesis.arm(
                    trial, hit -> Deployment.inThread(() -> end(application, session, nemesis, hit, losses)));
            try {
                run(application, session.traffic, trigger, losses, test);
            } finally {
                code = trigger.hit().map(Hit::code).orElse(List.of());
                way = session.traffic.journal().traceOf("", -1, name());
            }
            if (!result.wasInjected()) {
                return;
            }
            session.gateways.requireAlive();
        } catch (FaultFailure e) {
            throw e;
        } catch (Throwable failure) {
            if (losses.hasInterrupted()) {
                expected.requireSameRecords(name(), cluster);
            }
            // It says nothing of records: the test has ended early, so those that are missing might still have come.
            Object cause =
                    failure instanceof AssertionError && failure.getMessage() != null ? failure.getMessage() : failure;
            throw trigger == null || trigger.hit().isEmpty()
                    ? failure
                    : new AssertionError(name() + ": " + cause, failure);
        }
        expected.requireSameRecords(name(), cluster);
    }

    /** Runs the test, and waits until the application has done its work. */
    private void run(Deployment application, Traffic traffic, Trigger trigger, Interruption losses, Body test)
            throws Throwable {
        boolean isStopped = false;
        try {
            test.run();
            losses.close();
            if (!trial.isKill()) {
                expected.awaitWork(application.cluster, traffic, () -> false);
            }
            if (trigger.hit().isEmpty()) {
                // The test may end before the application has committed. The fault can come while it stops, too.
                isStopped = true;
                application.close();
            }
        } catch (Throwable failure) {
            losses.close();
            traffic.disarm();
            if (trigger.hit().isPresent() && (!trial.isKill() || ended.isCompletedExceptionally())) {
                awaitEnd(failure);
            }
            throw failure;
        }
        traffic.disarm();
        Hit hit = trigger.hit().orElse(null);
        result = hit != null
                ? awaitEnd(null)
                : trial.result(
                        false,
                        Outcome.NOT_REACHED,
                        "The application did not send "
                                + Objects.requireNonNull(trial.request()).name() + " in this run");
        if (hit != null && areRecordsCompared && (trial.isKill() || !isStopped)) {
            if (isStopped) {
                application.startAgain(hit.instance());
            }
            expected.awaitWork(application.cluster, traffic, () -> false);
        }
        if (hit != null
                && trial.isKill()
                && expected.mayBeView
                && traffic.journal().hasCommits()) {
            lookForView(application, traffic, hit.instance());
        }
    }

    /** An application that reads committed records again at each start builds its state anew, so no write has to survive. */
    private void lookForView(Deployment application, Traffic traffic, int instance) {
        application.startAgain(instance);
        Waits waits = new Waits(application.cluster::requireNoHalt);
        waits.until(Timing.REBALANCE, () -> traffic.of(instance).group().hasPolled());
        if (waits.until(Timing.MOMENT.multipliedBy(3), traffic.journal()::hasRedeliveredCommitted)) {
            expected.mayBeView = false;
            expected.notShown = "";
        }
    }

    @Override
    public boolean hasEnded() {
        return Optional.ofNullable(ofTest).filter(Interruption::isClosed).isPresent();
    }

    private void end(Deployment application, Session session, Nemesis nemesis, Hit hit, Interruption losses) {
        try {
            TrialResult end = nemesis.end(trial, hit, false);
            session.instances.start(hit.instance());
            ended.complete(
                    end.wasInjected()
                            ? end
                            : trial.result(false, end.outcome(), "Cannot cause [" + name() + "]: " + end.story()));
        } catch (RuntimeException | Error e) {
            ended.completeExceptionally(e);
            return;
        }
        if (trial.isKill() && areRecordsCompared && !expected.usesServices()) {
            watchForLoss(application, session.traffic, losses);
        }
    }

    /**
     * Ends the wait of the test for records that are lost for certain: the restarted application has committed everything, had
     * time for its output, was closed cleanly, and the records are still not there. Each such test would wait until its timeout.
     */
    private void watchForLoss(Deployment application, Traffic traffic, Interruption test) {
        if (expected.awaitWork(application.cluster, traffic, test::isClosed)
                && expected.isLacking(application.cluster)) {
            application.close();
            if (expected.isLacking(application.cluster)) {
                test.run();
            }
        }
    }

    /** @param failure the failure of the test that followed; null if it has not failed */
    private TrialResult awaitEnd(@Nullable Throwable failure) throws Throwable {
        try {
            return Wait.get(ended, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable thrown = trial.isKill()
                    ? new AssertionError("the application did not start again: " + e.getCause(), e.getCause())
                    : new FaultFailure("Cannot cause [" + name() + "]: " + e.getMessage(), e);
            if (failure != null) {
                thrown.addSuppressed(failure);
            }
            throw thrown;
        }
    }

    /** A failure of the fault itself, which is no finding. */
    private static final class FaultFailure extends IllegalStateException {
        private static final long serialVersionUID = 1;

        FaultFailure(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
