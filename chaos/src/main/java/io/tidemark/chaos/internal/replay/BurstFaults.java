package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.injection.ApplicationProfile;
import io.tidemark.chaos.internal.engine.injection.FaultInjector;
import io.tidemark.chaos.internal.engine.injection.Leaders;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.injection.Workload;
import io.tidemark.chaos.internal.engine.instances.ScheduledTasks;
import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.plan.TrialPlan;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.TrialResult.Outcome;
import io.tidemark.chaos.internal.engine.traffic.Aftermath;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.StepNames;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.requests.ClientFault;
import io.tidemark.requests.FaultKind;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the faults for one burst, injects one in each run, and keeps what has happened. */
public final class BurstFaults {

    /** Between them, these find a repeat, a swallowed error, an unchecked send and a bounded retry. */
    private static final Set<ClientFault> MOST_TELLING = Set.of(
            ClientFault.KILL, ClientFault.SERVICE_ERROR, ClientFault.FAILED_SEND, ClientFault.ABORTED_TRANSACTION);

    private final Burst burst;
    private final ReplayEnvironment environment;
    private final List<String> failedLastTime;
    private final EqualFaults equalFaults = new EqualFaults();
    private final Map<String, TrialResult> results = new LinkedHashMap<>();
    private final Map<String, String> shownNames = new HashMap<>();
    private final int stages;
    private final SharedSteps shared;
    private final Runnable sendRest;
    private final TrialPlan plan;
    final KindsOfBurst kinds;
    private final Coverage coverage = new Coverage();
    private final Map<String, Trial> chosen = new HashMap<>();
    private final Map<String, Injected> injected = new LinkedHashMap<>();

    /** The trials that are repeated to confirm their harm. They keep the evidence of their first try. */
    private final Set<String> confirming = new HashSet<>();

    /** How often the application requests each step without a fault. */
    private final Map<Step, Long> usualRequests = new HashMap<>();

    private final Map<FaultKind, String> ofOthers = new EnumMap<>(FaultKind.class);

    private List<ApplicationProfile> profiles = List.of();
    private Set<String> replicated = Set.of();
    private Optional<Trial> trial = Optional.empty();
    private Optional<Trigger> trigger = Optional.empty();

    /** The last crash. It shows state that is only in memory, which a kill after a whole burst leaves unused. */
    private Optional<Trial> betweenRecords = Optional.empty();

    private boolean beginsAtFirstRecord;
    private List<Step> timerSteps = List.of();
    private @Nullable TrialResult result;
    private @Nullable FaultInjector injector;
    private BooleanSupplier isAllOut = () -> false;
    private Duration latency = Duration.ZERO;
    private Map<Step, Integer> outputs = Map.of();
    private long openNanos;
    private long inputNanos;
    private boolean isOver;
    private volatile boolean hasFaultMetTimer;

    /**
     * What explains the harm of a trial.
     *
     * @param isRetried true if its step was requested more often than without a fault
     */
    record Injected(
            Trial trial,
            WorkCycle cycle,
            List<String> code,
            List<Moment> way,
            Aftermath aftermath,
            boolean isRetried) {}

    /** @param sendRest sends the records that the open run has kept back */
    BurstFaults(Burst burst, ReplayEnvironment environment, SharedSteps shared, Runnable sendRest) {
        this.burst = burst;
        this.environment = environment;
        this.stages = environment.factories().size();
        this.failedLastTime = environment.output().failedLastTime().all();
        this.shared = shared;
        Set<FaultKind> guarded = environment.terms().guarded();
        this.kinds = new KindsOfBurst(environment.limits().kindsFor(guarded), guarded, environment.limits());
        this.sendRest = sendRest;
        this.plan =
                new TrialPlan(() -> profiles, new FaultSelection(StepFaults.byDefault(), OptionalInt.empty(), "", ""));
    }

    Optional<Fault> next(Traffic last) {
        boolean isFirst = profiles.isEmpty();
        profiles = profilesOf(last);
        if (isFirst) {
            names().steps()
                    .forEach(step -> usualRequests.put(step, last.journal().requestsOf(step)));
            shared.onSteps(shapeOf(profiles), timerSteps);
            Stream.of(FaultKind.values())
                    .filter(kinds::isChosen)
                    .forEach(kind -> shared.testWith(kind).ifPresent(test -> ofOthers.put(kind, test)));
        }
        Optional<Trial> next = choose();
        next.ifPresent(one -> chosen.put(one.name(), one));
        isOver = next.isEmpty();
        if (isOver) {
            environment.terms().progress().onLastFault();
        }
        return next.map(one -> new Fault(
                one.name(),
                one.fault().kind().name(),
                one.step().isOutput() ? one.step().target() : "",
                one.fault().kind() == ClientFault.FAILED_SEND,
                one.step().isToService()
                        && (one.fault().has(StepFault.Trait.REFUSES)
                                || one.fault().has(StepFault.Trait.BREAKS_CONNECTIONS)),
                environment.terms().guarded().contains(one.kind())));
    }

    /** Takes the next trial from the plan, and notes why those before it are left out. */
    private Optional<Trial> choose() {
        int later = environment.terms().laterTests() + (burst.hasLaterInput() ? 1 : 0);
        for (List<Trial> due = due(); !due.isEmpty(); due = due()) {
            Trial one = due.getFirst();
            kinds.onPlanned(one.kind());
            if (isBetweenRecords(one)) {
                betweenRecords = Optional.empty();
            } else {
                plan.settle(one);
                if (killsAfterCommit(one) && burst.input().size() > 1) {
                    betweenRecords =
                            Optional.of(new Trial(StepFaults.killBetweenRecords(), one.step(), one.stepName()));
                }
            }
            List<Trial> wanted =
                    due.stream().filter(other -> whyLeftOut(other).isEmpty()).toList();
            kinds.onDue(wanted.stream().map(Trial::kind).collect(Collectors.toSet()));
            Optional<String> why = whyLeftOut(one);
            if (why.isEmpty() && kinds.takeTimeFor(one.kind(), later)) {
                environment.terms().progress().onFault(shown(one.briefName()), wanted.size());
                return Optional.of(one);
            }
            coverage.notTried(one.name(), why.orElse("its time is kept for later crashes"));
        }
        kinds.onDue(Set.of());
        return Optional.empty();
    }

    /** Returns the trials that have not begun, in their order. */
    private List<Trial> due() {
        return Stream.concat(plan.remaining().stream(), betweenRecords.stream())
                .filter(one -> kinds.isChosen(one.kind()) && !ofOthers.containsKey(one.kind()))
                .sorted(Comparator.comparingInt((Trial one) -> kinds.rankOf(one.kind()))
                        .thenComparingInt(this::rankOf))
                .toList();
    }

    /** Returns the tests that have had the faults of a kind in place of this burst. */
    Map<FaultKind, String> ofOthers() {
        return ofOthers;
    }

    StepNames names() {
        return plan.names();
    }

    /** A single instance gets a second one for the faults that need it. */
    private List<ApplicationProfile> profilesOf(Traffic traffic) {
        return IntStream.range(0, stages)
                .mapToObj(stage -> new ApplicationProfile(
                        traffic.cycle(stage), stages == 1 ? List.of(0, 1) : List.of(stage), false, replicated))
                .toList();
    }

    /** Returns true if an earlier test has had its faults at the steps that are known so far. */
    boolean hasKnownSteps(Traffic traffic) {
        return shared.hasSeen(shapeOf(profilesOf(traffic)));
    }

    private WorkCycle cycleOf(Trial one) {
        return profiles.get(one.step().stage()).cycle();
    }

    /** Orders the trials of one kind. */
    private int rankOf(Trial one) {
        int failed = failedLastTime.isEmpty() ? -1 : failedLastTime.indexOf(shown(one.name()));
        if (failed >= 0) {
            return failed - failedLastTime.size();
        }
        if (EqualFaults.showsTransaction(one, cycleOf(one))) {
            return 0;
        }
        if (isBetweenRecords(one)) {
            return 3;
        }
        boolean isOutage =
                one.fault().kind() == ClientFault.SERVICE_OUTAGE && one.fault().has(StepFault.Trait.BREAKS_CONNECTIONS);
        return isOutage || MOST_TELLING.contains(one.fault().kind()) ? 1 : 2;
    }

    /** Hides the secrets in a name, once: each hiding searches the cluster, and all trials are ranked for each choice. */
    private String shown(String name) {
        return shownNames.computeIfAbsent(name, environment.output()::hide);
    }

    private boolean isAskedFor(Trial one) {
        String wanted = environment.limits().fault;
        return Stream.of(one.name(), one.briefName())
                .anyMatch(name -> name.startsWith(wanted) || shown(name).startsWith(wanted));
    }

    private Optional<String> whyLeftOut(Trial one) {
        if (!isAskedFor(one)) {
            return Optional.of("the run names another fault");
        }
        if (one.fault().has(StepFault.Trait.NEEDS_FURTHER_INPUT)) {
            return Optional.of("needs more input than a test sends");
        }
        return equalFaults
                .equalOf(one, cycleOf(one), burst.input().size() == 1)
                .filter(other -> environment.limits().prunes)
                .map(other -> "leaves the same state as " + other)
                .or(() -> shared.testWith(one).map(test -> "has done no harm to the same timer in " + test));
    }

    /** Begins a run with a fault that {@link #next} has returned, or with none. */
    void open(Optional<Fault> fault) {
        openNanos = SystemTime.nanos();
        trial = fault.map(one -> chosen.get(one.name()));
    }

    void confirm(Fault fault) {
        confirming.add(fault.name());
        environment
                .terms()
                .progress()
                .doing("confirming the harm of "
                        + shown(named(fault.name()).orElseThrow().trial().briefName()));
    }

    /** Ranks a fault with a cure first, then one of an earlier kind, and then one at a step that writes the harmed place. */
    int rankOf(String name, Difference harm) {
        Injected one = named(name).orElseThrow();
        return (ReplayCure.of(harm, one).isPresent() ? 0 : 100)
                + 10 * one.trial().kind().ordinal()
                + (one.trial().step().writes(harm.target().name()) ? 0 : 1);
    }

    private static boolean isBetweenRecords(Trial trial) {
        return trial.fault() == StepFaults.killBetweenRecords();
    }

    /** Lets the fault of the next run meet the first record, and not the middle of a batch. That run may have fewer records. */
    void beginAtFirstRecord() {
        beginsAtFirstRecord = true;
    }

    private static boolean killsAfterCommit(Trial trial) {
        return trial.isKill()
                && trial.fault().has(StepFault.Trait.AT_RESPONSE)
                && trial.step().isCommit();
    }

    /** Returns true if the next trial gets a part of the input first, and the rest after its fault. */
    boolean splitsInput() {
        return trial.filter(BurstFaults::isBetweenRecords).isPresent();
    }

    /** Returns true while the other records must wait for that fault. An application that commits by count never comes to it. */
    boolean awaitsFirstCommit() {
        return splitsInput() && !hasBegun() && !SystemTime.hasPassed(Timing.COMMIT_INTERVAL.plus(latency), inputNanos);
    }

    /** Returns what two bursts must have in common to show the same. */
    private Object shapeOf(List<ApplicationProfile> some) {
        return List.of(
                burst.topics(),
                UntestedMistakes.of(burst.input()),
                burst.repeats().isEmpty(),
                some.stream()
                        .map(profile -> List.of(
                                Set.copyOf(profile.cycle().steps()),
                                profile.cycle().with(Step.Role.SERVICE).toList()))
                        .toList());
    }

    /** Returns true if the next trial starts a second instance, as an orchestrator does when one hangs. */
    boolean needsPeer() {
        return stages == 1
                && trial.map(one -> one.fault().kind())
                        .filter(kind -> kind == ClientFault.REBALANCE
                                || (kind == ClientFault.NEW_MEMBER
                                        && profiles.getFirst().cycle().membership() != WorkCycle.Membership.CLASSIC))
                        .isPresent();
    }

    /** Arms the fault, or learns the steps in a run without one. */
    void begin(RunningCopy run) {
        result = null;
        outputs = run.traffic.answeredOutputs();
        if (trial.isEmpty()) {
            // A later run may end with a restart, whose requests are no steps.
            run.traffic.learn(profiles.isEmpty());
            replicated = Leaders.movable(run.copy).stream()
                    .map(PartitionState::topic)
                    .collect(Collectors.toSet());
            return;
        }
        FaultInjector armed = new FaultInjector(run.copy, run.instances, run.traffic, run.waits, new Input());
        injector = armed;
        hasFaultMetTimer = false;
        trigger = Optional.of(armed.arm(
                trial.get(), hit -> hasFaultMetTimer = environment.tasks().isRunningEarly()));
    }

    void onTimerSteps(List<Step> steps) {
        timerSteps = steps;
    }

    void onInput() {
        inputNanos = SystemTime.nanos();
    }

    /** Measures how long the application takes for its first writes. A poller writes on and on. */
    void onLook(Traffic traffic) {
        if (profiles.isEmpty() && inputNanos != 0) {
            Map<Step, Integer> now = traffic.answeredOutputs();
            if (!now.keySet().equals(outputs.keySet())) {
                latency = SystemTime.since(inputNanos);
            }
            outputs = now;
        }
    }

    boolean hasBegun() {
        return trigger.flatMap(Trigger::hit).isPresent();
    }

    void endFault(RunningCopy run, BooleanSupplier hasFinished, BooleanSupplier areStoresUnchanged) {
        environment.tasks().resetRuns();
        Trial begun = trial.orElseThrow();
        TriggeredRequest hit = trigger.flatMap(Trigger::hit).orElseThrow();
        isAllOut = hasFinished;
        List<Integer> peers = run.instances.peersOf(hit.instance());
        try {
            if (begun.fault().kind() == ClientFault.REBALANCE) {
                peers.forEach(run.instances::start);
            }
        } catch (RuntimeException e) {
            result = begun.result(
                    false, Outcome.COULD_NOT_RUN, "a second instance does not start: " + RecordedTest.reasonOf(e));
            peers.forEach(run.instances::crash);
            run.traffic.healAll();
            return;
        }
        result = run.instances.disturb(
                hit.instance(),
                () -> Objects.requireNonNull(injector)
                        .end(begun, hit, begun.step().isOutput()));
        if (EqualFaults.showsTransaction(begun, cycleOf(begun)) && areStoresUnchanged.getAsBoolean()) {
            equalFaults.onRolledBack(begun.step(), cycleOf(begun));
        }
        peers.forEach(run.instances::leave);
        run.instances.start(hit.instance());
    }

    /** Ends a run. Returns true if its fault was injected. */
    boolean end(RunningCopy run) {
        run.traffic.disarm();
        inputNanos = 0;
        beginsAtFirstRecord = false;
        if (trial.isEmpty()) {
            run.traffic.learn(false);
            return false;
        }
        Trial ending = trial.get();
        TrialResult ended = result;
        if (ended == null) {
            // It may have begun since the last look.
            run.traffic.healAll();
            ended = ending.missed(ending.step().isOutput());
        }
        if (!confirming.contains(ending.name())) {
            keep(ending, ended, run.traffic);
        }
        trigger = Optional.empty();
        trial = Optional.empty();
        return ended.wasInjected();
    }

    private void keep(Trial one, TrialResult ended, Traffic traffic) {
        if (result == null) {
            plan.missed(one);
        } else if (ended.wasInjected()) {
            kinds.onInjected(one.kind());
        }
        // A repetition that misses its step takes nothing from the first result.
        results.merge(
                one.name(),
                ended.since(openNanos),
                (earlier, later) -> later.wasInjected() || !earlier.wasInjected() ? later : earlier);
        OriginalRecords.Sent first = burst.first();
        injected.put(
                one.name(),
                new Injected(
                        one,
                        traffic.cycle(one.step().stage()),
                        trigger.flatMap(Trigger::hit)
                                .map(TriggeredRequest::code)
                                .orElse(List.of()),
                        traffic.traceOf(
                                first.partition().toString(), first.record().offset(), one.name()),
                        traffic.journal().aftermathAt(one.step()),
                        traffic.journal().requestsOf(one.step()) > usualRequests.getOrDefault(one.step(), 0L)));
    }

    Optional<Injected> named(String name) {
        return Optional.ofNullable(injected.get(name));
    }

    /** Returns the trials that have had a run, in their order. */
    List<Injected> all() {
        return List.copyOf(injected.values());
    }

    /** Returns what was tried and what was not. */
    Report report() {
        results.values().forEach(coverage::add);
        results.clear();
        if (isOver) {
            for (Trial one : plan.remaining()) {
                plan.settle(one);
                String test = ofOthers.get(one.kind());
                coverage.notTried(one.name(), test == null ? "its kind was not chosen" : "was tried in " + test);
            }
            plan.reportRest(coverage, false);
        }
        return coverage.report("", 0, 0, List.of());
    }

    /** A fault gets further records only once: those of the burst that were kept back. */
    private final class Input implements Workload {

        @Override
        public boolean runTimersFor(Duration outage) {
            ScheduledTasks tasks = environment.tasks();
            LongUnaryOperator runs = periodMs -> outage.toMillis() / periodMs;
            tasks.startNext(runs, Duration.ZERO);
            return tasks.haveRun(runs) && !tasks.hasSlowTask(outage.toMillis());
        }

        @Override
        public boolean hasFaultMetTimer() {
            return hasFaultMetTimer;
        }

        @Override
        public void sendMore() {
            sendRest.run();
        }

        @Override
        public boolean isSingle() {
            return beginsAtFirstRecord || burst.input().size() == 1;
        }

        @Override
        public boolean isAllOut() {
            return isAllOut.getAsBoolean();
        }

        @Override
        public Duration duration() {
            return latency;
        }
    }
}
