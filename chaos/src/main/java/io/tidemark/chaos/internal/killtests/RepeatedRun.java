package io.tidemark.chaos.internal.killtests;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.injection.FaultInjector;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.injection.Workload;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.run.Interruption;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.InstanceActivity;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.internal.explain.causes.LastKill;
import io.tidemark.internal.modules.ExactClaims;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A test with one fault, as the loop leads it. The test sends the input and waits for its result in one call. So another thread ends
 * the fault, and starts the application again.
 */
final class RepeatedRun implements TrialLoop.Run, Workload {
    /** The time for an application to close and to start again, also on a slow machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    TrialResult result;
    List<Moment> way = List.of();

    private final Trial trial;
    private final RunWithoutKill expected;
    private final Deployment application;
    private final Traffic traffic;
    private final Instances instances;
    private final TestBody test;
    private final boolean areRecordsCompared;
    private final Interruption losses = new Interruption();
    private final CompletableFuture<TrialResult> ended = new CompletableFuture<>();
    private final PassedClaims claims = new PassedClaims();
    private volatile Optional<Trigger> trigger = Optional.empty();

    /** What the instance had done when the fault met it. */
    private volatile boolean hadPolled;

    private volatile boolean hadInput;
    private boolean isFaultOver;
    private boolean isStopped;

    /** A failure of the fault itself, which is no finding. */
    static final class FaultFailure extends IllegalStateException {
        private static final long serialVersionUID = 1;

        FaultFailure(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Carries what the test throws through the loop. */
    private static final class TestFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        TestFailure(Throwable cause) {
            super(cause);
        }
    }

    RepeatedRun(Trial trial, RunWithoutKill expected, Deployment application, TestBody test) {
        this.trial = trial;
        this.expected = expected;
        this.application = application;
        this.test = test;
        this.areRecordsCompared = !expected.settings.sameRecords().isEmpty();
        this.result = trial.result(false, Outcome.SURVIVED, trial.name());
        this.traffic = application.connect(expected.settings.clientId());
        this.instances = application.instances();
    }

    /** Returns when the application has stopped. */
    void play() throws Throwable {
        Gateways gateways = traffic.gateways();
        try (gateways;
                application) {
            try {
                TrialLoop.lead(this);
            } catch (TestFailure e) {
                traffic.disarm();
                Throwable failure = Objects.requireNonNull(e.getCause());
                if (hit().isPresent() && (!trial.isKill() || ended.isCompletedExceptionally())) {
                    awaitEnd(failure);
                }
                throw failure;
            } finally {
                way = traffic.traceOf("", -1, trial.name());
            }
        }
    }

    /** Checks the exact claims of the test again, after {@link #play}. */
    void requireClaims() {
        claims.requireStill(expected.claims.untilTheEnd());
    }

    Optional<TriggeredRequest> hit() {
        return trigger.flatMap(Trigger::hit);
    }

    /** Returns true if it has ended a wait of the test for records that are lost. */
    boolean hasFoundLoss() {
        return losses.hasInterrupted();
    }

    @Override
    public void begin() {
        Cluster cluster = application.cluster;
        FaultInjector injector =
                new FaultInjector(cluster, instances, traffic, new SupervisedWaits(cluster::requireNoHalt), this);
        trigger = Optional.of(injector.arm(trial, hit -> {
            if (trial.isKill()) {
                LastKill.note(cluster);
            }
            InstanceActivity victim = traffic.of(hit.instance());
            hadPolled = victim.group().hasPolled();
            hadInput = victim.hasFetched();
            Deployment.inThread(() -> end(injector, hit));
        }));
    }

    @Override
    public void send() {
        ExactClaims.of(application.cluster).listen((topic, checkAgain) -> {
            if (checkAgain.isPresent()) {
                onClaim(claims.add(checkAgain.get()));
            }
        });
        try {
            test.run();
        } catch (Throwable failure) {
            throw new TestFailure(failure);
        } finally {
            ExactClaims.of(application.cluster).listen(null);
            losses.close();
        }
    }

    /** Lets a claim that more input will outdate wait for the restarted application. The others are checked again at the end. */
    private void onClaim(PassedClaims.Place claim) {
        if (trial.isKill() && expected.claims.untilMoreInput().contains(claim)) {
            // A record can be read before the kill at the answer to its write.
            trigger.orElseThrow().await(Timing.MOMENT);
            if (hit().isPresent() && hadInput) {
                awaitEnd(null);
                awaitRest(hit().orElseThrow().instance());
                claims.requireStill(Set.of(claim));
            }
        }
    }

    private boolean hasClaims() {
        return !expected.claims.untilTheEnd().isEmpty();
    }

    /** Waits until the application has worked off what it has got again after the fault. */
    private void awaitRest(int victim) {
        if (!instances.running().isEmpty()
                && expected.untilAtRest(application.cluster, traffic, () -> isReading(victim), this::hasCommittedAll)
                                .await()
                        == ApplicationWait.End.UNFINISHED) {
            throw new AssertionError("the application has not gone on reading after the fault, so the assertions on"
                    + " its records could not be checked");
        }
    }

    /** A member may have no partition, and a job closes its clients if it finds no work. */
    private boolean isReading(int victim) {
        GroupActivity group = traffic.of(victim).group();
        return (!hadPolled
                        || group.hasPolled()
                        || group.heartbeats() > 0
                        || traffic.isDisconnected(victim, Timing.MOMENT))
                && traffic.groups().areStable(instance -> false, true);
    }

    private boolean hasCommittedAll() {
        return instances.running().stream().noneMatch(started -> traffic.hasUncommittedWork(started.instance()))
                && expected.hasCommittedItsInput(application.cluster, traffic);
    }

    @Override
    public boolean hasMoreInput() {
        return false;
    }

    @Override
    public boolean hasEnded() {
        return losses.isClosed();
    }

    /** A kill that the test has not met comes while the application stops. */
    @Override
    public ApplicationWait.End awaitOr(BooleanSupplier condition) {
        return expected.untilDone(application.cluster, traffic, !isStopped && (isFaultOver || !trial.isKill()))
                .awaitOr(condition);
    }

    @Override
    public boolean isFaultDue() {
        return !isFaultOver && hit().isPresent();
    }

    @Override
    public void endFault() {
        traffic.disarm();
        isFaultOver = true;
        String request = Objects.requireNonNull(trial.request()).name();
        result = hit().isPresent()
                ? awaitEnd(null)
                : trial.result(false, Outcome.NOT_REACHED, "The application did not send " + request + " in this run");
        // The test itself may have stopped the application.
        if (instances.running().isEmpty()
                && trial.isKill()
                && (areRecordsCompared || hasClaims())
                && hit().isPresent()) {
            application.startAgain(hit().orElseThrow().instance());
            isStopped = false;
        }
    }

    @Override
    public void close(ApplicationWait.End end) {
        if (!isFaultOver) {
            if (!claims.isEmpty()) {
                // The run without a kill has waited as long, and the application may have sent the request meanwhile.
                expected.untilAtRest(application.cluster, traffic, () -> true, () -> false)
                        .awaitOr(this::isFaultDue);
            }
            // The test may end before the application has committed. The fault can come while it stops, too.
            isStopped = hit().isEmpty();
            if (isStopped) {
                stop();
            }
            endFault();
            awaitOr(() -> false);
        }
        if (result.wasInjected() && hasClaims()) {
            awaitRest(hit().orElseThrow().instance());
        }
        hit().filter(any -> trial.isKill()
                        && expected.mayBeView
                        && traffic.journal().hasCommits())
                .ifPresent(hit -> lookForView(hit.instance()));
        if (result.wasInjected()) {
            traffic.gateways().requireAlive();
        }
    }

    private void stop() {
        try {
            application.close();
        } catch (RuntimeException | Error e) {
            throw new TestFailure(e);
        }
    }

    /** An application that reads committed records again at each start builds its state anew, so no write has to survive. */
    private void lookForView(int instance) {
        application.startAgain(instance);
        SupervisedWaits waits = new SupervisedWaits(application.cluster::requireNoHalt);
        waits.until(Timing.REBALANCE, () -> traffic.of(instance).group().hasPolled());
        if (waits.until(Timing.MOMENT.multipliedBy(3), traffic.journal()::hasRedeliveredCommitted)) {
            expected.mayBeView = false;
            expected.notShown = "";
        }
    }

    private void end(FaultInjector injector, TriggeredRequest hit) {
        try {
            TrialResult end = injector.end(trial, hit, false);
            instances.start(hit.instance());
            String why = "Cannot cause [" + trial.name() + "]: " + end.story();
            ended.complete(end.wasInjected() ? end : trial.result(false, end.outcome(), why));
        } catch (RuntimeException | Error e) {
            ended.completeExceptionally(e);
            return;
        }
        if (trial.isKill() && areRecordsCompared && !expected.usesServices()) {
            watchForLoss();
        }
    }

    /**
     * Ends the wait of the test for records that are lost for certain: the restarted application has committed everything, had
     * time for its output, was closed cleanly, and the records are still not there. Each such test would wait until its timeout.
     */
    private void watchForLoss() {
        expected.untilDone(application.cluster, traffic, true).awaitOr(losses::isClosed);
        if (!losses.isClosed()
                && expected.isCommitted(application.cluster, traffic)
                && expected.isLacking(application.cluster)) {
            application.close();
            if (expected.isLacking(application.cluster)) {
                losses.run();
            }
        }
    }

    /** @param failure the failure of the test that followed; null if it has not failed */
    private TrialResult awaitEnd(@Nullable Throwable failure) {
        try {
            return Wait.get(ended, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            Throwable cause = e instanceof ExecutionException ? Objects.requireNonNullElse(e.getCause(), e) : e;
            if (trial.isKill()) {
                throw beside(failure, new AssertionError("the application did not start again: " + cause, cause));
            }
            throw beside(failure, new FaultFailure("Cannot cause [" + trial.name() + "]: " + cause, e));
        }
    }

    private static <T extends Throwable> T beside(@Nullable Throwable failure, T thrown) {
        Optional.ofNullable(failure).ifPresent(thrown::addSuppressed);
        return thrown;
    }
}
