package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.inject.Leaders;
import io.tidemark.chaos.judge.inject.Nemesis;
import io.tidemark.chaos.judge.inject.Profile;
import io.tidemark.chaos.judge.inject.Symptoms;
import io.tidemark.chaos.judge.inject.Trial;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Trigger;
import io.tidemark.chaos.judge.plan.Plan;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.FailedTrials;
import io.tidemark.chaos.judge.report.Policy.Option;
import io.tidemark.chaos.judge.report.Question;
import io.tidemark.chaos.judge.report.TrialResult;
import io.tidemark.chaos.judge.report.TrialResult.Outcome;
import io.tidemark.chaos.judge.run.Life;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.PartitionState;
import io.tidemark.waiting.Deadline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the trials one by one: sends a few records, injects the fault while they are processed, sends more, and checks the
 * output. So a finding has one cause.
 */
final class Trials {
    /** How often records are sent for a step that only some records cause. */
    private static final int MOST_TRIES = 4;

    /** How often a strict run injects the fault that a test names. Its harm may depend on what other threads do at that moment. */
    private static final int MOST_ATTEMPTS = 3;

    private static final Set<ClientFault> AT_ONE_REQUEST = Set.of(
            ClientFault.KILL,
            ClientFault.SERVICE_ERROR,
            ClientFault.BROKEN_CONNECTION,
            ClientFault.LOSE_SERVICE_ANSWER,
            ClientFault.FAILED_SEND);

    private final Harness harness;
    private final Backlog backlog;
    private final Causes causes;
    private final Description test;
    private final TrialInput workload;
    private final Learning learning;
    private final Plan plan;
    private final Nemesis nemesis;
    private final Overlaps overlaps;
    private final Supervisor supervisor;
    private final Resumption resumption;
    /** The faults that were repeated because a restart had left a trial open. */
    private final Set<String> repeatedFaults = new HashSet<>();
    /** The first trial that each running instance has lived through. Its memory may have something of all since then. */
    private final Map<Life, Integer> firstTrials = new HashMap<>();

    private final List<String> names = new ArrayList<>();
    private Set<String> replicated = Set.of();
    private boolean commitsAll;
    private boolean isAheadOfTurn;

    Trials(Harness harness, Backlog backlog, List<DescribedOutput> described, Resumption resumption) {
        this.resumption = resumption;
        this.harness = harness;
        this.backlog = backlog;
        this.causes = new Causes(harness, backlog);
        this.test = harness.test();
        this.workload = new TrialInput(harness, backlog);
        this.learning = new Learning(harness, backlog, workload, described);
        this.nemesis = new Nemesis(test.cluster(), harness.instances(), harness.traffic(), harness.waits(), workload);
        this.plan = new Plan(this::profiles, test.selection());
        this.supervisor = backlog.supervisor();
        this.overlaps = new Overlaps(harness);
    }

    private List<Profile> profiles() {
        // Only the last application can have a sink that prevents kills.
        return IntStream.range(0, harness.instances().stages())
                .filter(harness.instances()::canKill)
                .mapToObj(stage -> new Profile(
                        harness.traffic().cycle(stage),
                        harness.instances().instancesOf(stage),
                        harness.instances().hasHiddenWrites(stage),
                        replicated,
                        test.policy().has(Option.FURTHER_TRIALS)))
                .toList();
    }

    /** Runs the trials. Returns false if they have ended because output stays missing. */
    boolean run() {
        boolean isComplete = resumption.goOn(learning.run());
        commitsAll = harness.traffic().cycle(0).has(Cycle.Trait.COMMITS_PROMPTLY) && backlog.isAllCommitted();
        replicated = Leaders.movable(test.cluster()).stream()
                .map(PartitionState::topic)
                .collect(Collectors.toSet());
        harness.input().source().ifPresent(source -> source.expectFaults(true));
        isComplete = isComplete && runFailedFirst();
        while (isComplete) {
            Optional<Trial> next = plan.next(harness.phase().isBroken());
            if (next.isEmpty()
                    && !harness.phase().isBroken()
                    && !test.group().isEmpty()
                    && plan.mayLackPeriodicCommit()) {
                harness.progress().doing("waiting for a periodic commit");
                harness.waits().until(Timing.COMMIT_INTERVAL, () -> !plan.mayLackPeriodicCommit());
                next = plan.next(false);
            }
            if (next.isEmpty()) {
                break;
            }
            isComplete = runInTurn(next.get());
        }
        harness.input().source().ifPresent(source -> source.expectFaults(false));
        if (test.isTransactional()) {
            plan.suspicions().forEach(harness.coverage()::suspect);
        }
        plan.reportRest(harness.coverage(), harness.phase().isBroken(), resumption.whyEnded());
        return isComplete;
    }

    private boolean runInTurn(Trial trial) {
        boolean isNamed = test.policy().has(Option.FURTHER_TRIALS)
                && trial.name().equals(test.selection().lastTrial());
        int attempts = isNamed && trial.fault().kind() != ClientFault.SERVICE_OUTAGE ? MOST_ATTEMPTS : 1;
        boolean isComplete;
        do {
            isComplete = run(trial, false) && runWithoutLaterRecords(trial);
        } while (--attempts > 0
                && isComplete
                && !harness.phase().isBroken()
                && !harness.coverage().hasDoubts());
        return isNamed ? isComplete : resumption.goOn(isComplete);
    }

    /** Runs the trials that have failed last time, and prints the result for each cause at once. */
    private boolean runFailedFirst() {
        FailedTrials failed = harness.output().failedLastTime();
        List<Trial> ahead = plan.ahead(failed.all(), harness.output()::hide);
        List<Outcome> outcomes = new ArrayList<>();
        boolean isComplete = true;
        isAheadOfTurn = true;
        for (int i = 0; i < ahead.size() && isComplete && !harness.phase().isBroken(); i++) {
            Trial trial = ahead.get(i);
            isComplete = run(trial, false) && runWithoutLaterRecords(trial);
            List<TrialResult> results = harness.coverage().trials();
            Outcome outcome = results.get(results.size() - 1).outcome();
            String name = harness.output().hide(trial.name());
            boolean isLeading = failed.leading().contains(name);
            if (isLeading || (outcome == Outcome.HARMED && !outcomes.contains(outcome))) {
                harness.progress()
                        .tell("[" + name + "] failed last time, and "
                                + switch (outcome) {
                                    case HARMED -> "fails again";
                                    case SURVIVED -> "has no finding now";
                                    default -> "is undecided now";
                                });
            }
            outcomes.add(outcome);
            // A cause may need what earlier trials leave in the instances, so its first trial also runs in its turn.
            if (outcome == Outcome.HARMED || (outcome == Outcome.SURVIVED && !isLeading)) {
                plan.settle(trial);
            }
            isComplete = resumption.goOn(isComplete);
            firstTrials.clear();
        }
        isAheadOfTurn = false;
        if (outcomes.size() > failed.leading().size()) {
            harness.progress()
                    .tell("of " + outcomes.size() + " trials that failed last time, "
                            + Collections.frequency(outcomes, Outcome.HARMED) + " failed again");
        }
        return isComplete;
    }

    /** Later records reveal a loss in one place, and overwrite one in another. So {@code verify()} tries a fault both ways. */
    private boolean runWithoutLaterRecords(Trial trial) {
        if (!test.policy().has(Option.FURTHER_TRIALS)
                || harness.phase().isBroken()
                || !backlog.laterRecordsCoverAPart()
                || !AT_ONE_REQUEST.contains(trial.fault().kind())) {
            return true;
        }
        workload.holdBack(true);
        try {
            return run(trial, false);
        } finally {
            workload.holdBack(false);
        }
    }

    private boolean run(Trial trial, boolean isRepetition) {
        long startNanos = SystemTime.nanos();
        harness.progress()
                .doing((isAheadOfTurn ? "a trial that failed last time" : plan.progress()) + ", " + trial.name());
        harness.beginLog(trial.name());
        int startsBefore = harness.instances().starts();
        harness.phase().beginFaults();
        if (!trial.isKill()) {
            backlog.beginErrors();
        }
        String firstTrial = remember(trial);
        int restarts = harness.instances().restarts();
        List<String> keys = workload.begin(trial.name());
        trial.fault().prepare(profiles().get(trial.step().stage()), nemesis);
        if (!trial.isKill()) {
            // A rebalance delivers records again, which would hide that the application has dropped them.
            harness.waits().until(Timing.REBALANCE, () -> harness.areGroupsStable(true));
        }
        overlaps.beginTrial();
        harness.instances().noteConsumerThreads();
        supervisor.follow(faultOf(trial, false));
        Trigger trigger = nemesis.arm(trial, overlaps::onHit);
        boolean isComplete = lead(trial, trigger, keys);
        Hit hit = trigger.hit().orElse(null);
        TrialResult ended = end(trial, hit);
        harness.instances().startAll();
        List<String> beforeRestart = harness.instances().starts() == startsBefore
                ? harness.output().printedException().stream().toList()
                : List.of();
        Supervisor.Fault fault = faultOf(trial, hit != null);
        supervisor.follow(fault);
        isComplete = (isComplete || hit != null) && recover();

        nemesis.restoreLeaders();
        TrialResult result = ended.with(
                        ended.outcome(),
                        ended.story()
                                + (harness.instances().restarts() > restarts
                                        ? "; then restarted, because it had ended or its output had stopped"
                                        : ""))
                .since(startNanos);
        if (hit == null || !result.wasInjected()) {
            supervisor.conclude(causes.blame(causes::withoutTrial).isEmpty() && isComplete);
            harness.coverage().add(result);
            return isComplete || backlog.hasCaughtUp();
        }
        Cycle cycle = harness.traffic().cycle(trial.step().stage());
        // What an instance in this JVM prints after its kill says nothing about the application.
        List<String> printed = harness.instances().starts() == startsBefore
                        || harness.instances().isProcess(trial.step().stage())
                ? harness.output().printedException().stream().toList()
                : beforeRestart;
        boolean isHarmed = !causes.blame(one -> Cause.of(
                                result,
                                hit.code(),
                                one.damage() == Damage.ABORTED_VISIBLE
                                        ? causes.cureOfAbortedInput()
                                        : trial.fault().cure(Symptoms.of(one, cycle)),
                                test.seed(),
                                firstTrial)
                        .with(printed, trial.fault().mistake(Symptoms.of(one, cycle))))
                .isEmpty();
        // A stuck producer has its own question, whether the application or the test has replaced it.
        if (supervisor.conclude(!isHarmed && isComplete && !overlaps.hasStuckProducer())) {
            // The next attempt may show the loss that this restart may have hidden.
            boolean repeats = repeatedFaults.add(fault.words());
            harness.coverage()
                    .add(result.with(
                            Outcome.RESTARTED,
                            result.story() + (repeats ? "; repeated because of a restart of a silent instance" : "")));
            return !repeats || run(trial, true);
        }
        if (!isHarmed && supervisor.isUnproven()) {
            harness.coverage().add(result.with(Outcome.UNDECIDED, result.story()));
            return false;
        }
        Optional<Overlaps.Overlap> overlap =
                isHarmed || !isComplete ? Optional.empty() : overlaps.of(trial, hit, isRepetition);
        if (isRepetition && overlap.equals(Optional.of(Overlaps.Overlap.STUCK_PRODUCER))) {
            harness.coverage()
                    .ask(new Question(
                            "a stuck producer after " + trial.name(),
                            "After " + trial.name()
                                    + ", a producer kept repeating TXN_OFFSET_COMMIT, as a race in kafka-clients 4.4.0 makes it do. The output came from new clients, which also get back records that the application has dropped. To avoid the race, check the results of the sends before sendOffsetsToTransaction()",
                            "Does the application seek back to the committed offsets after each abort?"));
            harness.coverage().add(result.with(Outcome.RESTARTED, result.story()));
            return true;
        }
        if (overlap.isPresent()) {
            harness.coverage()
                    .add(result.with(
                            Outcome.OVERLAPPED, result.story() + "; repeated because of " + overlap.get().words));
            return run(trial, true);
        }
        harness.coverage().add(isHarmed ? result.with(Outcome.HARMED, result.story()) : result);
        return isComplete || backlog.hasCaughtUp();
    }

    private Supervisor.Fault faultOf(Trial trial, boolean hasBegun) {
        boolean breaksConnections = trial.fault().breaksConnections();
        return new Supervisor.Fault(
                breaksConnections ? "a broken connection to " + trial.step().target() : trial.name(),
                hasBegun && breaksConnections,
                hasBegun && trial.fault().needsRecordsAfterwards() ? workload::sendMore : () -> {});
    }

    /** Returns the earliest trial that a running instance has lived through; this one if they all are new. */
    private String remember(Trial trial) {
        names.add(trial.name());
        List<Life> running = harness.instances().running();
        firstTrials.keySet().retainAll(running);
        // An instance that started during the last trial has only got what that one had left.
        running.forEach(life -> firstTrials.putIfAbsent(life, names.size() - 1));
        return names.get(
                firstTrials.values().stream().min(Comparator.naturalOrder()).orElse(names.size() - 1));
    }

    private TrialResult end(Trial trial, @Nullable Hit hit) {
        boolean isAtOutput = backlog.writesOutput(trial.step());
        if (hit == null) {
            if (!isAheadOfTurn) {
                plan.missed(trial);
            }
            return trial.result(isAtOutput, Outcome.NOT_REACHED, "the application did not come to this step again");
        }
        TrialResult ended = harness.instances().disturb(hit.instance(), () -> nemesis.end(trial, hit, isAtOutput));
        if (!trial.isKill()) {
            harness.session().note(ended.story());
            if (trial.fault().needsRecordsAfterwards()) {
                workload.sendMore();
            }
        }
        return ended;
    }

    /** Waits until the application works again and has caught up. Returns false if output stays missing. */
    private boolean recover() {
        harness.input().source().ifPresent(calls -> new SourceHealth(harness, calls).await(supervisor));
        boolean isComplete = backlog.awaitEmpty();
        if (isComplete && commitsAll && !backlog.isAllCommitted()) {
            // Records that come again would otherwise count for the next trial.
            commitsAll = harness.waits()
                    .until(Timing.REBALANCE.plus(backlog.latency().multipliedBy(2)), backlog::isAllCommitted);
            isComplete = backlog.awaitEmpty();
        }
        if (isComplete && workload.allowsReplayOrder() && !backlog.violations().isEmpty()) {
            // When these have come out, the replay is over.
            workload.sendMore();
            return backlog.awaitEmpty();
        }
        return isComplete;
    }

    /** Sends records until the application comes to the step. Returns false if output stays missing. */
    private boolean lead(Trial trial, Trigger trigger, List<String> keys) {
        Cycle cycle = harness.traffic().cycle(trial.step().stage());
        boolean isRare = cycle.isPeriodic(trial.step());
        // An instance that has left before the trial may have work that no other one can do.
        Deadline absence = Deadline.after(
                test.patience().dividedBy(4).plus(workload.slowness().multipliedBy(2)));
        BooleanSupplier isOver =
                () -> trigger.hit().isPresent() || (!harness.instances().areAllRunning() && absence.hasPassed());
        try {
            for (int tries = 0; tries < (isRare ? 1 : MOST_TRIES) && !isOver.getAsBoolean(); tries++) {
                if (tries == 2 && backlog.hasExcused()) {
                    // Since an earlier fault, it may set every record aside. No output is missing, so this hides no
                    // loss.
                    harness.instances().restartDisturbed();
                }
                if (tries > 0) {
                    harness.input().sendTogether(harness.input().keys(TrialInput.RECORDS, TrialInput.RECORDS));
                } else {
                    harness.input()
                            .sendTogether(
                                    harness.traffic().numbering().needsSingleRecord(cycle, trial.step())
                                            ? keys.subList(0, 1)
                                            : keys);
                }
                trigger.await(Timing.MOMENT);
                if (!backlog.awaitEmptyOr(isOver)) {
                    return false;
                }
                trigger.await((isRare ? Timing.COMMIT_INTERVAL : Timing.MOMENT).plus(workload.latency()));
            }
            return true;
        } finally {
            harness.traffic().disarm();
        }
    }
}
