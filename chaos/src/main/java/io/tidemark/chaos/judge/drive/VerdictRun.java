package io.tidemark.chaos.judge.drive;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.chaos.gateway.OpenTransactions;
import io.tidemark.chaos.judge.check.GroupCommits;
import io.tidemark.chaos.judge.check.LongTransactions;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.OutputFormat;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Focus;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Traffic;
import io.tidemark.chaos.judge.report.Cause;
import io.tidemark.chaos.judge.report.Coverage;
import io.tidemark.chaos.judge.report.Moment;
import io.tidemark.chaos.judge.report.Progress;
import io.tidemark.chaos.judge.report.Report;
import io.tidemark.chaos.judge.report.ReportFiles;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.judge.run.Instances;
import io.tidemark.chaos.judge.run.Waits;
import io.tidemark.diagnosis.LastVerdict;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.NodeState;
import io.tidemark.waiting.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One run with numbered input: the calls of its script, then the trials, then the check of the output. */
public final class VerdictRun implements AutoCloseable {
    /** The time to wait for the markers of transactions that have ended. */
    private static final Duration SETTLING = Duration.ofSeconds(1);
    /** The longest transaction timeout of Kafka's default settings. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(15);

    final Description test;
    final Session session;
    final Instances instances;
    final Traffic traffic;
    final Coverage coverage;
    final SeededInput input;
    final GroupCommits commits;
    final Waits waits;
    final Progress progress;
    final List<DescribedOutput> described;
    final List<OutputCheck> checks;
    final Backlog backlog;
    private final Optional<EffectsCheck> effects;
    private final Cluster cluster;
    private final Causes causes = new Causes(this);
    private final Set<Integer> killedBrokers = new TreeSet<>();
    private boolean isNoticedLate;
    private boolean hasFaults;
    private boolean hasErrors;
    private boolean isBroken;
    private Optional<Report> published = Optional.empty();

    public VerdictRun(Description test) {
        this.test = test;
        this.cluster = test.cluster();
        this.coverage = new Coverage(test.policy());
        this.isNoticedLate = test.seed() % 2 == 0;
        List<String> firstOutputs =
                test.chain().isEmpty() ? test.outputTopics() : test.chain().subList(0, 1);
        this.session = new Session(
                cluster, test.setup(), test.source() == null ? Focus.ALL : new Focus(true, firstOutputs, ""));
        this.traffic = session.traffic;
        this.instances = session.instances;
        try {
            test.stages().forEach(stage -> instances.add(stage.instances(), stage.factory()));
            this.commits = new GroupCommits(cluster, test.group(), test.inputs(), traffic.groups()::working);
            this.input = new SeededInput(test, session);
            this.described = test.outputs().stream()
                    .map(target -> new DescribedOutput(this, target))
                    .toList();
            this.effects = Optional.ofNullable(test.effects()).map(settings -> new EffectsCheck(this, settings));
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
        this.checks = effects.<List<OutputCheck>>map(List::of).orElse(List.copyOf(described));
        this.backlog = new Backlog(this, checks);
        this.progress = new Progress(traffic::joining);
        this.waits = new Waits(this::supervise);
        input.beginAt(() ->
                checks.stream().mapToLong(OutputCheck::firstFreeNumber).max().orElse(0));
    }

    private void supervise() {
        cluster.requireNoHalt();
        instances.supervise(backlog.hasWork());
    }

    public Session session() {
        return session;
    }

    public void begin() {
        instances.startAll();
        if (effects.isPresent()) {
            session.gateways.shortenFetches();
        }
        checks.forEach(OutputCheck::open);
        if (test.hasScript()) {
            progress.doing("playing the script");
            beginErrors();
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
        backlog.size();
        return checks.get(0).count(false);
    }

    public void awaitBacklog(int most) {
        if (described.size() == 1
                && described.get(0).promise().isOneForOne()
                && test.outputs().get(0).format().equals(OutputFormat.DEFAULT)) {
            awaitOutputs(Math.max(0, input.committed() - most));
        } else if (!awaitInScript(() -> backlog.size() <= most)) {
            throw new IllegalStateException("Expected at most " + most + " unprocessed records or keys within "
                    + test.patience().toMillis() + " ms, but there are " + backlog.size());
        }
    }

    /** While the script waits, it starts no instance that could resume a transaction. */
    private boolean awaitInScript(BooleanSupplier condition) {
        Deadline resumption = Deadline.after(OpenTransactions.RESUMPTION);
        boolean holds = waits.until(test.patience(), () -> {
            if (resumption.hasPassed()) {
                resumption.restart();
                instances.abandonTransactions();
            }
            return condition.getAsBoolean();
        });
        if (!holds) {
            backlog.requireRecognized();
        }
        return holds;
    }

    public void killBroker(int brokerId) {
        isNoticedLate = !isNoticedLate;
        if (isNoticedLate) {
            cluster.broker(brokerId).killSilently();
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
        hasFaults = test.hasScript() && (input.sent() > 0 || session.hasFaults());

        List.copyOf(killedBrokers).forEach(this::restartBroker);
        instances.startAll();
        boolean isComplete = true;
        if (test.hasTrials()) {
            session.gateways.shortenFetches();
            isComplete = new Trials(this).run();
        } else {
            Stream.of(ClientFault.values())
                    .forEach(kind -> coverage.notTried(kind.name(), "kills(0) turns all trials off"));
            if (instances.killsAtWork() > 0 && test.records() - input.sent() >= 2 * TrialInput.KEYS) {
                described.forEach(output -> output.evidence()
                        .probe(() -> input.sendTogether(input.keys(TrialInput.KEYS, TrialInput.KEYS))));
            }
        }
        if (isComplete) {
            progress.doing("processing the rest of the input");
            input.send(test.records());
            isComplete = backlog.awaitEnd();
        }
        checks.forEach(OutputCheck::confirm);
        if (!isComplete) {
            // Stopping the application ends them.
            LongTransactions.in(cluster, test.writtenTopics(), test.patience().dividedBy(2))
                    .forEach(open -> coverage.suspect("an open transaction hid its own and all later records from"
                            + " read_committed consumers (" + open + "). Its producer has to commit or abort it"));
        }
        progress.doing("stopping the application and reading its output");
        instances.stopAll();
        instances.abandonTransactions();
        session.gateways.requireAlive();
        List<Input> inputs = backlog.readInput();
        endTransactions();
        published = Optional.of(ReportFiles.publish(
                testName, new Summary(this).of(backlog.finish(inputs)), ClusterSecrets.of(cluster)));
        return published.get();
    }

    /** Ends transactions that killed instances left open: they hide all later records from {@code read_committed} consumers. */
    private void endTransactions() {
        if (!waits.until(SETTLING, this::isNothingOpen)) {
            cluster.clock().advance(LONGEST_TRANSACTION);
            session.note("advancing the clock until open transactions time out");
            if (!waits.until(test.patience(), this::isNothingOpen)) {
                session.note("transactions are still open");
            }
        }
    }

    private boolean isNothingOpen() {
        return Stream.of(test.outputTopics(), test.inputs(), List.of(InternalTopics.CONSUMER_OFFSETS))
                .allMatch(backlog::isNothingOpen);
    }

    /** Records the cause of each violation that is new, and returns all that the output has now. */
    List<Violation> blame(Function<Violation, Cause> cause) {
        checks.forEach(OutputCheck::confirm);
        List<Violation> wrong = backlog.violations();
        wrong.forEach(violation -> coverage.blame(violation, () -> cause.apply(violation)));
        isBroken |= !wrong.isEmpty();
        return wrong;
    }

    Cause causeWithoutTrial(Violation violation) {
        return causes.withoutTrial(violation);
    }

    String cureOfAbortedInput() {
        return causes.cureOfAbortedInput();
    }

    boolean isBroken() {
        return isBroken;
    }

    /** Ends the trials, because they could show nothing. */
    void giveUp(String why) {
        coverage.notShown(why);
        isBroken = true;
    }

    /** Returns true if the output has become right while a finding was confirmed. */
    boolean hasCaughtUp() {
        return effects.isPresent() && !isBroken && backlog.size() == 0;
    }

    /** Lets undisturbed work show its steps again, because some of them came late. */
    void learnAgain(Runnable work) {
        traffic.learn(true);
        work.run();
        traffic.learn(false);
    }

    void beginFaults() {
        hasFaults = true;
    }

    /** Says that the application may get errors from now on, and so may set records aside. */
    void beginErrors() {
        if (!hasErrors && effects.isPresent()) {
            backlog.expectDeadLetters();
        }
        hasErrors = true;
    }

    boolean hasErrors() {
        return hasErrors;
    }

    /** Returns true if a trial or the script may have disturbed the application. */
    boolean hasFaults() {
        return hasFaults;
    }

    /** Returns the way of an input record; empty if it was never delivered. Without a number, returns the steps around the fault. */
    List<Moment> wayOf(long number, String trial) {
        return input.acknowledged().stream()
                .filter(one -> one.number() == number && one.partition() != null)
                .findFirst()
                .map(one -> traffic.journal().wayOf(String.valueOf(one.partition()), one.offset(), trial))
                .orElseGet(() -> traffic.journal().wayOf("", -1, trial));
    }

    boolean areGroupsStable(boolean isPatient) {
        return traffic.groups().areStable(instances::isAway, isPatient);
    }

    boolean readsUncommitted() {
        return IntStream.range(0, instances.stages())
                .anyMatch(stage -> traffic.cycle(stage).has(Cycle.Trait.READS_UNCOMMITTED));
    }

    boolean writesOutput(Step step) {
        return effects.isPresent()
                ? step.isOutput()
                : described.stream().anyMatch(output -> output.evidence().writesOutput(step));
    }

    boolean expectsOutput(long number) {
        return effects.isPresent()
                || described.stream()
                        .anyMatch(output -> output.isAggregation()
                                || !output.promise().expected(number).isEmpty());
    }

    /** Returns true if the application has no visible place where a record could wait for a later attempt. */
    boolean writesOnlyItsOutput() {
        if (effects.isPresent()) {
            return instances.stages() == 1
                    && !instances.isProcess(0)
                    && effects.get().leavesNoTrace();
        }
        Cycle cycle = traffic.cycle(0);
        List<Step> writes =
                cycle.outputs().filter(step -> !step.isCommitOfService()).toList();
        return instances.stages() == 1
                && !instances.isProcess(0)
                && !cycle.has(Cycle.Trait.SENDS_AFTER_ERRORS)
                && !cycle.has(Cycle.Trait.WRITES_AFTER_ERRORS)
                && (writes.stream()
                                .allMatch(step ->
                                        test.outputTopics().contains(step.target()) && step.role() == Role.PRODUCE)
                        || (writes.size() == 1
                                && writes.get(0).role() == Role.SERVICE
                                && test.outputTopics().isEmpty()
                                && cycle.opaque().isEmpty()));
    }

    void reportBypass(String topic) {
        coverage.notShown("records came to [" + topic
                + "] from a producer that does not use instance.bootstrapServers(), so no fault can be"
                + " injected into its writes. Connect every producer to that address");
    }

    /** Kills the instances that are still running, and restarts the brokers that this run has killed. */
    @Override
    public void close() {
        // The brokers come before the gateways, which need the coordinators to end the sessions of the instances.
        try (backlog;
                input;
                session;
                progress) {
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
