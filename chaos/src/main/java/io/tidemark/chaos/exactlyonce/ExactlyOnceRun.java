package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.gateway.OpenTransactions;
import io.tidemark.chaos.judge.check.GroupCommits;
import io.tidemark.chaos.judge.check.Observation;
import io.tidemark.chaos.judge.check.Observation.Event;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.Observation.Kills;
import io.tidemark.chaos.judge.check.Observation.Output;
import io.tidemark.chaos.judge.check.SinkProbe;
import io.tidemark.chaos.judge.observe.Traffic;
import io.tidemark.chaos.judge.report.Coverage;
import io.tidemark.chaos.judge.report.Progress;
import io.tidemark.chaos.judge.run.Instances;
import io.tidemark.chaos.judge.run.SourceCalls;
import io.tidemark.chaos.judge.run.Waits;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.NodeState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.waiting.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls a running test from the script of {@link ExactlyOnce#during}: sends input, and starts, stops and kills
 * instances and brokers. Each method returns when its action is complete. Not thread-safe.
 *
 * <pre>{@code
 * run.send(50).awaitOutputs(20).kill(0).start(0);
 * }</pre>
 */
@ApiStatus.Stable
public final class ExactlyOnceRun implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExactlyOnceRun.class);
    /** The time to wait for the markers of transactions that have ended. */
    private static final Duration SETTLING = Duration.ofSeconds(1);
    /** The longest transaction timeout of Kafka's default settings. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(15);

    private final ExactlyOnce settings;
    private final Cluster cluster;
    private final SeededInput input;
    private final Instances instances;
    private final Gateways gateways;
    private final GroupCommits commits;
    private final Traffic traffic;
    private final RunOutput output;
    private final Waits waits;
    private final Progress progress;
    private final Backlog backlog;
    private final List<Event> events = new ArrayList<>();
    private final long startMs;
    private final Set<Integer> killedBrokers = new TreeSet<>();
    private boolean isNoticedLate;

    ExactlyOnceRun(ExactlyOnce settings, List<Instances.Stage> stages) {
        this.settings = settings;
        this.cluster = settings.cluster;
        this.isNoticedLate = settings.seed % 2 == 0;
        this.startMs = cluster.clock().now().toEpochMilli();
        this.commits = new GroupCommits(cluster, settings.group);
        this.input = new SeededInput(settings, this::answeredOutputs);
        this.gateways = new Gateways(cluster);
        List<String> firstOutputs = stages.size() > 1 ? settings.writtenTopics().subList(0, 1) : settings.outputs;
        this.traffic = new Traffic(gateways, settings.source == null ? List.of() : firstOutputs);
        gateways.intercept(traffic);
        this.output = new RunOutput(settings, input, traffic.topics());
        this.instances = new Instances(settings.setup(), stages, traffic, this::note);
        this.progress = new Progress(traffic::joining);
        this.waits = new Waits(() -> {
            cluster.requireNoHalt();
            instances.supervise();
        });
        this.backlog = new Backlog(settings, input, output, commits, instances, traffic, waits, progress);
    }

    private int answeredOutputs() {
        return traffic.answeredOutputs();
    }

    /** While the script waits, it starts no instance that could resume a transaction. */
    private boolean awaitInScript(BooleanSupplier condition) {
        Deadline resumption = Deadline.after(OpenTransactions.RESUMPTION);
        boolean holds = waits.until(settings.patience, () -> {
            if (resumption.hasPassed()) {
                resumption.restart();
                instances.abandonTransactions();
            }
            return condition.getAsBoolean();
        });
        if (!holds) {
            output.requireReadable(backlog.size());
        }
        return holds;
    }

    /** Returns the cluster of this run. */
    public Cluster cluster() {
        return cluster;
    }

    /** Sends the next input records, this many at most. */
    public ExactlyOnceRun send(int count) {
        input.send(count);
        return this;
    }

    /** Sends input records until this many more are committed; records of aborted transactions do not count. */
    void sendCommitted(int count) {
        input.sendCommitted(count);
    }

    /**
     * Waits until the output has at least this many records.
     *
     * @throws IllegalStateException if it has fewer after the time of {@link ExactlyOnce#patience}
     */
    public ExactlyOnceRun awaitOutputs(int count) {
        if (!awaitInScript(() -> output.visible().size() >= count)) {
            throw new IllegalStateException("Expected " + count + " output records within "
                    + settings.patience.toMillis() + " ms, but there are "
                    + output.visible().size() + "; " + input.sent()
                    + " input records were sent");
        }
        return this;
    }

    /**
     * Waits until the output is complete except for this many records, at most, of the input committed so far.
     *
     * @param most the greatest number of input records that may still be unprocessed
     * @throws IllegalStateException if more are unprocessed after the time of {@link ExactlyOnce#patience}
     */
    public ExactlyOnceRun awaitBacklog(int most) {
        if (settings.promise.isOneForOne()) {
            return awaitOutputs(Math.max(0, input.committed() - most));
        }
        if (!awaitInScript(() -> backlog.size() <= most)) {
            throw new IllegalStateException("Expected at most " + most + " unprocessed records or keys within "
                    + settings.patience.toMillis() + " ms, but there are " + backlog.size());
        }
        return this;
    }

    /** Starts an instance again. Has no effect if it is running. */
    public ExactlyOnceRun start(int instance) {
        instances.start(instance);
        return this;
    }

    /**
     * Shuts an instance down cleanly. An instance that has not ended within the time of {@link ExactlyOnce#patience}, for
     * example because a paused broker does not answer its clients, is killed, as orchestrators do.
     */
    public ExactlyOnceRun stop(int instance) {
        instances.stop(instance);
        return this;
    }

    /**
     * Kills an instance: cuts all its connections, if possible at its next write, and only then closes it. Its group
     * memberships and open transactions are ended as if they had timed out, except for transactions with a timeout
     * above 60 seconds, which the next start may resume. While the instance closes, its clients log
     * authorization errors, because every request of a killed instance fails with one.
     *
     * <p>An instance that runs in this JVM and reaches its sink directly is stopped instead: see
     * {@link ExactlyOnce#toSink}.
     */
    public ExactlyOnceRun kill(int instance) {
        instances.kill(instance);
        return this;
    }

    /**
     * Kills a broker, which is restarted after the script or by {@link #restartBroker}. Every second kill is noticed at
     * once, so that new leaders are elected quickly. The others are noticed only when the broker's session expires, so
     * that the application meets a leader that does not respond, as with Kafka. The seed decides which kind is first.
     *
     * <pre>{@code
     * run.killBroker(cluster.partition("bills", 0).leader()).kill(0).start(0);
     * }</pre>
     */
    public ExactlyOnceRun killBroker(int brokerId) {
        isNoticedLate = !isNoticedLate;
        if (isNoticedLate) {
            cluster.broker(brokerId).killSilently();
        } else {
            cluster.broker(brokerId).kill();
        }
        killedBrokers.add(brokerId);
        return this;
    }

    /** Restarts a broker that {@link #killBroker} has killed. On return it is running. */
    public ExactlyOnceRun restartBroker(int brokerId) {
        if (killedBrokers.remove(brokerId) && cluster.broker(brokerId).state() == NodeState.KILLED) {
            cluster.broker(brokerId).restart();
        }
        return this;
    }

    /** Adds a line to the timeline of events that findings show. */
    public ExactlyOnceRun note(String text) {
        LOG.debug("{}", text);
        synchronized (events) {
            events.add(new Event(cluster.clock().now().toEpochMilli(), text));
        }
        return this;
    }

    void begin() {
        instances.startAll();
        output.open();
    }

    /**
     * Sends the rest of the input while instances are killed, waits until it is processed, stops the instances and
     * reads all data for the verdict.
     */
    Observation finish() {
        List.copyOf(killedBrokers).forEach(this::restartBroker);
        instances.startAll();
        Coverage coverage = new Coverage();
        OutputEvidence evidence = new OutputEvidence(
                settings, instances, traffic, new SinkProbe(traffic, waits, output::visible), backlog);
        boolean isComplete = true;
        if (settings.hasTrials()) {
            gateways.shortenFetches();
            isComplete =
                    new Trials(settings, input, instances, traffic, backlog, waits, progress, evidence).run(coverage);
        } else if (settings.sink != null
                && instances.killsAtWork() > 0
                && settings.records - input.sent() >= 2 * TrialInput.KEYS) {
            evidence.probeSink(() -> input.sendTogether(input.keys(TrialInput.KEYS, TrialInput.KEYS)));
        }
        if (isComplete) {
            progress.doing("processing the rest of the input");
            input.send(settings.records);
            isComplete = backlog.awaitEnd();
        }
        if (!isComplete) {
            output.reportOpenTransactions(coverage);
        }
        if (!settings.hasTrials()) {
            Stream.of(ClientFault.values()).forEach(kind -> coverage.notTried(kind.name(), "kills(0)"));
        }
        progress.doing("stopping the application and reading its output");
        instances.stopAll();
        instances.abandonTransactions();
        gateways.requireAlive();
        List<Input> inputs = backlog.readInput();
        endTransactions();
        Observation observation = observe(RunOutput.excuse(output.excused(), inputs), coverage);
        output.report(coverage, observation.visible(), backlog.size());
        if (settings.hasTrials() || instances.killsAtWork() > 0) {
            evidence.report(coverage, observation.visible());
        }
        return observation;
    }

    /**
     * Ends transactions that killed instances left open: they hide all later records from {@code read_committed}
     * consumers.
     */
    private void endTransactions() {
        if (!waits.until(SETTLING, this::isNothingOpen)) {
            cluster.clock().advance(LONGEST_TRANSACTION);
            note("advancing the clock until open transactions time out");
            if (!waits.until(settings.patience, this::isNothingOpen)) {
                note("transactions are still open");
            }
        }
    }

    private boolean isNothingOpen() {
        return Stream.of(settings.outputs, settings.inputs, List.of(InternalTopics.CONSUMER_OFFSETS))
                .allMatch(backlog::isNothingOpen);
    }

    private Observation observe(List<Input> inputs, Coverage coverage) {
        List<Output> inLogs = output.inLogs();
        Map<String, Output> byPlace = new HashMap<>();
        inLogs.forEach(copy -> byPlace.putIfAbsent(copy.place(), copy));
        List<Output> visible = output.readToEnd().stream()
                .map(seen -> seen.writtenAs(byPlace.getOrDefault(seen.place(), seen)))
                .toList();
        return new Observation(
                settings.seed,
                inputs,
                visible,
                Math.max(visible.size(), byPlace.size()),
                inLogs,
                commits.ofRun(),
                commits.committed(),
                events(),
                coverage,
                new Kills(instances.kills(), instances.killsAtWork()),
                input.ofOthers());
    }

    private List<Event> events() {
        List<Event> all = new ArrayList<>();
        synchronized (events) {
            all.addAll(events);
        }
        for (TimelineEvent event : cluster.timeline()) {
            if (event.timestampMs() >= startMs
                    && (event.kind() == TimelineEvent.Kind.FAULT
                            || event.kind() == TimelineEvent.Kind.TRIGGERED
                            || event.kind() == TimelineEvent.Kind.GROUP)) {
                all.add(new Event(event.timestampMs(), event.toString()));
            }
        }
        all.sort(Comparator.comparingLong(Event::timestampMs));
        return all;
    }

    /** Kills the instances that are still running, and restarts the brokers that this run has killed. */
    @Override
    public void close() {
        try {
            instances.close();
        } finally {
            restartBrokersAndDisconnect();
        }
    }

    /** The brokers come first, because the gateways need the coordinators to end the sessions of the instances. */
    private void restartBrokersAndDisconnect() {
        try {
            List.copyOf(killedBrokers).forEach(this::restartBroker);
        } finally {
            progress.close();
            gateways.close();
            input.close();
            input.source().ifPresent(SourceCalls::close);
            output.close();
        }
    }
}
