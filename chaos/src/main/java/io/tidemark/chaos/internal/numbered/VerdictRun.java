package io.tidemark.chaos.internal.numbered;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.ClusterSecrets;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.LoggedExceptions;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.report.Progress;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkFilter;
import io.tidemark.chaos.internal.numbered.described.LongTransactions;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.numbered.trials.Trials;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.chaos.internal.proxy.OpenTransactions;
import io.tidemark.internal.explain.causes.LastVerdict;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One run with numbered input: the calls of its script, then the trials, then the check of the output. */
public final class VerdictRun implements AutoCloseable {
    /** The time to wait for the markers of transactions that have ended. */
    private static final Duration SETTLING = Duration.ofSeconds(1);
    /** The longest transaction timeout of Kafka's default settings. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(15);

    public final Instances instances;
    private final Description test;
    private final RunEvents events;
    private final Gateways gateways;
    private final Traffic traffic;
    private final ScriptFaults scriptFaults;
    private final RunState run;
    private final SeededInput input;
    private final SupervisedWaits waits;
    private final Progress progress;
    private final RunOutput output;
    private final LoggedExceptions logged;
    private final InstanceEnds ends;
    private final List<DescribedOutput> described;
    private final List<OutputCheck> checks = new ArrayList<>();
    private final InputFates fates;
    private final Cluster cluster;
    private final LiveApplication application;
    private final Set<Integer> killedBrokers = new TreeSet<>();
    private boolean isNoticedLate;
    private Optional<Report> published = Optional.empty();

    public VerdictRun(Description test) {
        this.test = test;
        this.cluster = test.cluster();
        this.isNoticedLate = test.seed() % 2 == 0;
        List<String> firstOutputs =
                test.chain().isEmpty() ? test.outputTopics() : test.chain().subList(0, 1);
        this.events = new RunEvents(cluster);
        this.gateways = new Gateways(cluster);
        this.traffic =
                new Traffic(gateways, test.source() == null ? WorkFilter.ALL : new WorkFilter(true, firstOutputs, ""));
        this.instances = new Instances(test.setup(), traffic, events::note);
        this.scriptFaults = new ScriptFaults(cluster, traffic.journal(), instances);
        gateways.intercept(traffic);
        this.output = new RunOutput(() -> ClusterSecrets.of(test.cluster()));
        this.logged = new LoggedExceptions(instances);
        this.progress = new Progress("ExactlyOnce", traffic::joining, output::print);
        progress.beSparing();
        this.waits = new SupervisedWaits(this::supervise);

        try {
            test.stages().forEach(stage -> instances.add(stage.instances(), stage.factory()));
            this.input = new SeededInput(test, traffic, instances);
            this.fates = new InputFates(test, traffic.topics(), input, waits, checks);
            this.application = new LiveApplication(test, traffic, instances, input, fates, waits, output, logged);
            this.ends = application.ends;
            RunState.Terms terms = new RunState.Terms(
                    test.policy(),
                    test.selection(),
                    test.patience(),
                    test.seed(),
                    test.effects() == null,
                    test.source() != null,
                    !test.group().isEmpty());
            this.run = new RunState(terms, application, checks, progress, output);
            this.described = test.outputs().stream()
                    .map(target -> new DescribedOutput(application, run, target))
                    .toList();
            checks.addAll(
                    test.effects() == null
                            ? described
                            : List.of(new EffectsCheck(application, run, new LiveSubject(application, run))));
        } catch (RuntimeException | Error e) {
            output.close();
            progress.close();
            gateways.close();
            throw e;
        }
        input.beginAt(() ->
                checks.stream().mapToLong(OutputCheck::firstFreeNumber).max().orElse(0));
    }

    private void supervise() {
        cluster.requireNoHalt();
        ends.supervise(hasWork());
    }

    /** Returns true if output was outstanding at the last look. Effects that are not learned yet are due until the input is read. */
    private boolean hasWork() {
        return run.backlog.wasLacking()
                || run.backlog.inputs().size() != input.sent()
                || (test.effects() != null && !application.isDelivered())
                // A job may end with records that it has fetched ahead.
                || (run.backlog.any(OutputCheck::isLearning)
                        && traffic.journal().hasCommits()
                        && !run.backlog.isAllCommitted());
    }

    /** Adds a line to the timeline of events that findings show. */
    public void note(String text) {
        events.note(text);
    }

    public void begin() {
        gateways.shortenWaits();
        instances.startAll();
        ends.begin();
        if (test.effects() != null) {
            gateways.shortenFetches();
        }
        checks.forEach(OutputCheck::open);
        if (test.hasScript()) {
            progress.doing("playing the script");
            fates.beginErrors();
            scriptFaults.begin();
            ends.beginScript();
        }
    }

    public void send(int count) {
        input.send(count);
    }

    public void sendCommitted(int count) {
        input.sendCommitted(count);
    }

    public void awaitOutputs(int count) {
        if (!awaitInScript(() -> outputs() >= count)) {
            throw new IllegalStateException("Expected " + count + " output records within "
                    + test.patience().toMillis() + " ms, but there are " + outputs() + "; " + input.sent()
                    + " input records were sent");
        }
    }

    /** Returns the size of the first output. */
    private int outputs() {
        run.backlog.size();
        return checks.getFirst().count(false);
    }

    public void awaitBacklog(int most) {
        if (!awaitInScript(() -> run.backlog.size() <= most)) {
            throw new IllegalStateException("Expected at most " + most + " unprocessed records or keys within "
                    + test.patience().toMillis() + " ms, but there are " + run.backlog.size());
        }
    }

    /** Waits for a condition, and meanwhile aborts the transactions of killed instances: a waiting script starts none that could resume them. */
    private boolean awaitInScript(BooleanSupplier condition) {
        Deadline resumption = Deadline.after(OpenTransactions.RESUMPTION);
        BooleanSupplier look = () -> {
            if (resumption.hasPassed()) {
                resumption.restart();
                instances.abandonTransactions();
            }
            return condition.getAsBoolean();
        };
        boolean holds = waits.until(test.patience(), look)
                || (ends.mayHaveEnded() && ends.restartClosed(waits) && waits.until(test.patience(), look));
        if (!holds) {
            described.forEach(DescribedOutput::requireRecognized);
        }
        return holds;
    }

    public void stop(int instance) {
        ends.onFault();
        instances.stop(instance);
    }

    public void kill(int instance) {
        ends.onFault();
        instances.kill(instance);
    }

    public void killBroker(int brokerId) {
        isNoticedLate = !isNoticedLate;
        if (isNoticedLate) {
            cluster.broker(brokerId).killSilently();
            // Many brokers are killed, so the session ends after the fixture's short timeout, not after Kafka's 9 s.
            ClusterInternals.running(cluster).nodes().broker(brokerId).releaseSession();
        } else {
            cluster.broker(brokerId).kill();
        }
        killedBrokers.add(brokerId);
    }

    public void restartBroker(int brokerId) {
        if (killedBrokers.remove(brokerId) && cluster.broker(brokerId).state() == NodeState.KILLED) {
            cluster.broker(brokerId).restart();
        }
    }

    /**
     * Runs the trials, sends the rest of the input, waits until it is processed, stops the instances and checks the output.
     *
     * @param testName the class and the method of the test
     */
    public Report finish(String testName) {
        scriptFaults.close();
        if (test.hasScript() && (input.sent() > 0 || instances.kills() > 0 || events.hasFaultOfCluster())) {
            run.beginFaults();
        }
        List.copyOf(killedBrokers).forEach(this::restartBroker);
        instances.startAll();
        boolean isComplete = true;

        if (test.selection().hasTrials()) {
            gateways.shortenFetches();
            isComplete = runTrials() && checks.stream().allMatch(OutputCheck::runOwnTrials);
        } else {
            Stream.of(ClientFault.values())
                    .forEach(kind -> run.coverage.notTried(kind.name(), "kills(0) turns all trials off"));
            if ((instances.killsAtWork() > 0 || scriptFaults.mayHaveHitWork())
                    && test.records() - input.sent() >= 2 * TrialInput.KEYS) {
                described.forEach(output ->
                        output.evidence.probe(() -> input.sendTogether(input.keys(TrialInput.KEYS, TrialInput.KEYS))));
            }
        }
        application.beginLog("after the trials");
        if (isComplete) {
            progress.doing("processing the rest of the input");
            input.send(test.records());
        }
        if (!run.resumption.awaitEnd(isComplete)) {
            // Notes the open transactions now, because stopping the application ends them.
            LongTransactions.in(cluster, test.writtenTopics(), test.patience().dividedBy(2))
                    .forEach(open -> run.coverage.suspect("an open transaction hid its own and all later records from"
                            + " read_committed consumers (" + open + "). Its producer has to commit or abort it"));
        }
        progress.doing("stopping the application and reading its output");
        ends.finish(waits);
        ends.report(run.coverage);
        if (run.isBroken()) {
            instances.expectFailures();
        }
        instances.stopAll();
        instances.abandonTransactions();
        gateways.requireAlive();
        List<Input> inputs = fates.read();
        if (scriptFaults.haveHitWork(inputs)) {
            run.coverage.onFaultAtWork();
        }
        endTransactions();
        run.backlog.size();
        Report report =
                new Summary(application, run, checks).of(fates.finish(inputs, run.coverage), events.all(), described);
        published = Optional.of(output.publish(testName, report));
        return published.get();
    }

    /** Returns false if the trials have ended because output stays missing. */
    private boolean runTrials() {
        TrialInput workload = new TrialInput(test, input, run.backlog, run.coverage);
        boolean hasLearned = new Learning(application, run, workload, described).learn();
        if (test.effects() == null) {
            fates.deadLetters.beginFaults();
        }
        boolean isComplete = run.resumption.goOn(hasLearned);
        Trials trials = new Trials(run, new LiveInjector(application, run, workload, events::note));
        input.source().ifPresent(source -> source.expectFaults(true));
        if (isComplete && !run.isBroken()) {
            ends.beginTrials(waits);
        }
        isComplete = isComplete && trials.run();
        input.source().ifPresent(source -> source.expectFaults(false));
        if (test.isTransactional()) {
            trials.plan.suspicions().forEach(run.coverage::suspect);
        }
        trials.plan.reportRest(run.coverage, run.isBroken(), run.resumption.whyEnded());
        return isComplete;
    }

    /** Ends transactions that killed instances left open: they hide all later records from {@code read_committed} consumers. */
    private void endTransactions() {
        if (!waits.until(SETTLING, this::isNothingOpen)) {
            cluster.clock().advance(LONGEST_TRANSACTION);
            events.note("advancing the clock until open transactions time out");
            if (!waits.until(test.patience(), this::isNothingOpen)) {
                events.note("transactions are still open");
            }
        }
    }

    private boolean isNothingOpen() {
        return Stream.of(test.outputTopics(), test.inputs(), List.of(InternalTopics.CONSUMER_OFFSETS))
                .allMatch(topics -> LongTransactions.isNothingOpen(cluster, topics));
    }

    /** Kills the instances that are still running, and restarts the brokers that this run has killed. */
    @Override
    public void close() {
        // Restarts the brokers before it closes the gateways, which need the coordinators to end the sessions of the
        // instances.
        try (output;
                logged;
                ends;
                fates;
                input;
                gateways;
                progress;
                scriptFaults) {
            try {
                instances.close();
            } finally {
                List.copyOf(killedBrokers).forEach(this::restartBroker);
            }
        } finally {
            LastVerdict.ended(
                    cluster,
                    published.filter(Report::passes).isPresent(),
                    published.map(Report::page).orElse(""));
        }
    }
}
