package io.tidemark.chaos.internal.numbered;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.FaultInjector;
import io.tidemark.chaos.internal.engine.injection.Leaders;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.traffic.Groups;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.waiting.OutputStatus;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.numbered.trials.Injector;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.numbered.trials.SupervisedCourse;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Injects the faults of the trials into real instances. */
final class LiveInjector implements Injector {
    private static final String EARLIER_REBALANCE = "a rebalance that had begun before it";
    private static final String OTHER_REBALANCE = "a rebalance that another instance began";

    private final LiveApplication live;
    private final RunState run;
    private final Consumer<String> note;
    private final TrialInput workload;
    private final FaultInjector faultInjector;
    private final Set<String> replicated;

    /** What has overlapped a repetition too, and so belongs to the application. */
    private final Set<String> usualOverlaps = new HashSet<>();

    private @Nullable Armed armed;
    private @Nullable NewInput atEndOfFault;
    private @Nullable FailingInstances failing;
    private Optional<TrialResult> refused = Optional.empty();
    private List<String> keys = List.of();
    private List<String> printedBeforeRestart = List.of();
    private int starts;
    private int restarts;
    private int stuckProducers;
    private int plannedStarts;
    private volatile boolean wasStable;
    private volatile int rebalances;

    /** @param absence an instance that has left before the trial may have work that no other one can do */
    private record Armed(Trial trial, Trigger trigger, Deadline absence) {}

    LiveInjector(LiveApplication live, RunState run, TrialInput workload, Consumer<String> note) {
        this.live = live;
        Cluster cluster = live.test.cluster();
        this.run = run;
        this.note = note;
        this.workload = workload;
        this.faultInjector = new FaultInjector(cluster, live.instances, live.traffic, live.time(), workload);
        this.replicated =
                Leaders.movable(cluster).stream().map(PartitionState::topic).collect(Collectors.toSet());
    }

    private Armed armed() {
        return Objects.requireNonNull(armed);
    }

    @Override
    public List<ApplicationProfile> profiles() {
        // Only the last application can have a sink that prevents kills.
        return IntStream.range(0, live.instances.stages())
                .filter(live.instances::canKill)
                .mapToObj(stage -> new ApplicationProfile(
                        live.traffic.cycle(stage),
                        live.instances.instancesOf(stage),
                        live.instances.hasHiddenWrites(stage),
                        replicated))
                .toList();
    }

    @Override
    public List<?> running() {
        return live.instances.running();
    }

    @Override
    public void arm(Trial trial, boolean holdsBack) {
        live.beginLog(trial.name());
        live.ends.beginTrial(trial.shortName());
        starts = live.instances.starts();
        restarts = live.instances.restarts();
        keys = workload.begin(trial.name(), holdsBack);
        refused = faultInjector.prepare(trial, profiles().get(trial.step().stage()));
        if (!trial.isKill()) {
            // A rebalance delivers records again, which would hide that the application has dropped them.
            live.time().until(Timing.REBALANCE, () -> live.areGroupsStable(true));
        }
        stuckProducers = live.traffic.stuckProducers().count();
        plannedStarts = live.instances.plannedStarts();
        live.instances.noteConsumerThreads();
        Trigger trigger = faultInjector.arm(trial, hit -> {
            if (trial.fault().has(StepFault.Trait.OF_DEPLOYMENT)) {
                live.ends.expectSurvival(hit.gateway());
            }
            wasStable = live.traffic.groups().areStable(instance -> false, false);
            rebalances = live.traffic.groups().rebalances().size();
        });
        if (refused.isPresent()) {
            live.traffic.disarm();
        }
        armed = new Armed(
                trial,
                trigger,
                Deadline.after(live.test
                        .patience()
                        .dividedBy(4)
                        .plus(workload.slowness().multipliedBy(2))));
    }

    @Override
    public void send(boolean isFirst) {
        Step step = armed().trial().step();
        if (refused.isPresent()) {
            return;
        }
        if (!isFirst) {
            live.sendBatch();
        } else {
            live.input.sendTogether(
                    live.traffic.numbering().needsSingleRecord(live.traffic.cycle(step.stage()), step)
                            ? keys.subList(0, 1)
                            : keys);
            faultInjector.onInput();
        }
        armed().trigger().await(Timing.MOMENT);
    }

    @Override
    public void sendMore() {
        workload.sendMore();
    }

    @Override
    public boolean allowsReplayOrder() {
        return workload.allowsReplayOrder();
    }

    @Override
    public boolean isDue() {
        return armed().trigger().hit().isPresent()
                || refused.isPresent()
                || ((!live.instances.areAllRunning() || faultInjector.keepsAway())
                        && armed().absence().hasPassed());
    }

    @Override
    public TrialResult endFault(boolean isAtOutput) {
        live.traffic.disarm();
        Trial trial = armed().trial();
        TrialResult result = armed().trigger()
                .hit()
                .map(hit -> live.instances.disturb(hit.instance(), () -> faultInjector.end(trial, hit, isAtOutput)))
                .or(() -> refused)
                .orElseGet(() -> trial.missed(isAtOutput));
        if (armed().trigger().hit().isEmpty()) {
            faultInjector.endTrial();
        }
        atEndOfFault = new NewInput(live);
        failing = new FailingInstances(live);
        if (!trial.isKill() && armed().trigger().hit().isPresent()) {
            note.accept(result.story());
            if (!trial.fault().has(StepFault.Trait.COVERED_BY_LATER_INPUT)) {
                workload.sendMore();
            }
        }
        live.instances.startAll();
        printedBeforeRestart = live.instances.starts() == starts ? live.printed() : List.of();
        return result;
    }

    @Override
    public boolean hasBegunSequence() {
        return armed().trial().fault().has(StepFault.Trait.SEQUENCE)
                && armed().trigger().hit().isPresent();
    }

    /** Calls the source meanwhile, as a health check does. Fails if not even a restart makes it accept records in time. */
    @Override
    public void awaitSource() {
        live.input.source().ifPresent(calls -> {
            new SupervisedCourse(run, Duration.ZERO) {
                @Override
                protected OutputStatus look() {
                    if (calls.isIdle() && calls.isFailing()) {
                        time.pause(Timing.REACTION);
                        live.input.sendTogether(live.input.keys(1, 1));
                    }
                    return new OutputStatus(calls.isIdle() && !calls.isFailing() ? 0 : 1, calls.accepted(), false);
                }
            }.await();
            calls.requireAccepting(live.test.patience());
        });
    }

    @Override
    public boolean restartEnded() {
        return live.ends.restartAll(live.time());
    }

    @Override
    public boolean needsNewInput() {
        FailingInstances suspects = Objects.requireNonNull(failing);
        boolean isNeeded = suspects.needNewInput() || (atEndOfFault != null && !atEndOfFault.hasReachedEachConsumer());
        atEndOfFault = null;
        if (isNeeded) {
            live.time().until(Timing.REBALANCE, () -> live.areGroupsStable(true));
        } else if (live.instances.running().stream().anyMatch(suspects::hasFailedForGood)) {
            run.supervisor.note(RecoveryDecision.RESTART_IN_DOUBT);
            live.instances.restartSilent(suspects::hasFailedForGood);
        }
        return isNeeded;
    }

    @Override
    public Ended close() {
        faultInjector.endTrial();
        faultInjector.restoreLeaders();
        // What an instance in this JVM prints after its kill says nothing about the application.
        boolean isTrusted = live.instances.starts() == starts
                || live.instances.isProcess(armed().trial().step().stage());
        return new Ended(
                armed().trigger().hit().map(TriggeredRequest::code).orElse(List.of()),
                isTrusted ? live.printed() : printedBeforeRestart,
                live.instances.restarts() > restarts);
    }

    @Override
    public boolean hasStuckProducer() {
        return live.traffic.stuckProducers().count() > stuckProducers;
    }

    @Override
    public Optional<String> overlap(boolean isRepetition) {
        Trial trial = armed().trial();
        int victim = armed().trigger().hit().orElseThrow().instance();
        Optional<String> found = live.traffic.groups().rebalances().stream()
                .skip(rebalances)
                .findFirst()
                // Whether a restart may have hidden a loss is decided when it is made.
                .filter(instance -> instance != Groups.RESTART && (!wasStable || instance != victim))
                .filter(instance -> !trial.isKill()
                        && !trial.fault().has(StepFault.Trait.REBALANCES)
                        && live.instances.plannedStarts() == plannedStarts)
                .map(instance -> wasStable ? OTHER_REBALANCE : EARLIER_REBALANCE);
        found.filter(any -> isRepetition).ifPresent(usualOverlaps::add);
        return found.filter(overlap -> !usualOverlaps.contains(overlap));
    }
}
