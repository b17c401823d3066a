package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.chaos.exactlyonce.Observation.Event;
import io.tidemark.chaos.exactlyonce.Observation.Input;
import io.tidemark.chaos.exactlyonce.Observation.InputFate;
import io.tidemark.chaos.exactlyonce.Observation.Kills;
import io.tidemark.chaos.exactlyonce.Observation.Output;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.gateway.OwnRecords;
import io.tidemark.chaos.gateway.WriteMoment;
import io.tidemark.state.NodeState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TransactionOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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
public final class ExactlyOnceRun implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExactlyOnceRun.class);
    private static final long LOOK_MS = 5;
    /** The time to wait for the last offset commit after the last output, or the other way round. */
    private static final Duration SETTLING = Duration.ofSeconds(1);
    /** The longest transaction timeout of Kafka's default settings. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(15);
    /** The number of records that are sent at least before each kill, so that there is work to interrupt. */
    private static final int LEAST_FOR_A_KILL = 6;
    /** Kills that interrupt no work are repeated: the greatest number of attempts for each requested kill. */
    private static final int TRIES_FOR_A_KILL = 3;

    private static final int MOST_TRIES_FOR_THE_FIRST = 10;

    private static final long WRITES_WITHIN_MS = 500;

    private final ExactlyOnce settings;
    private final Cluster cluster;
    private final SeededInput input;
    private final Instances instances;
    private final Gateways gateways;
    private final GroupCommits commits;
    private final WorkInProgress work;
    private final List<Event> events = new ArrayList<>();
    private final long startMs;
    private final List<TopicReader> readers = new ArrayList<>();
    private final Set<Integer> killedBrokers = new TreeSet<>();
    private boolean isNoticedLate;

    ExactlyOnceRun(ExactlyOnce settings, Pipeline.Factory factory) {
        this.settings = settings;
        this.cluster = settings.cluster;
        this.isNoticedLate = settings.seed % 2 == 0;
        this.startMs = cluster.clock().now().toEpochMilli();
        OwnRecords own = new OwnRecords();
        this.input = new SeededInput(settings, own);
        this.commits = new GroupCommits(cluster, settings.group);
        this.work = new WorkInProgress(settings, own, commits);
        this.gateways = new Gateways(cluster, own);
        this.instances = new Instances(settings, factory, gateways, this::hasLeftWork, this::note);
        if (settings.sink == null) {
            readers.add(new TopicReader(cluster, settings.output, "read_committed", this::numberOf));
        }
    }

    /** Returns the number of an output's input record; negative if that is not a record of this run. */
    private long numberOf(ConsumerRecord<byte[], byte[]> record) {
        long number = settings.numberOf(record);
        return input.hasSent(number) ? number : -1;
    }

    /** Before its first output, an application has no position in its source that it could lose. */
    private boolean hasLeftWork(Gateway killed) {
        return settings.source == null ? work.isLeftBy(killed) : !visible().isEmpty();
    }

    private boolean awaitOutputOf(long number) {
        return await(settings.patience, () -> visible().stream().anyMatch(output -> output.number() == number));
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
        if (!await(settings.patience, () -> visible().size() >= count)) {
            throw new IllegalStateException("Expected " + count + " output records within "
                    + settings.patience.toMillis() + " ms, but there are "
                    + visible().size() + "; " + input.sent()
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
        return awaitOutputs(Math.max(0, input.committed() - most));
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
     * memberships and open transactions are ended as if they had timed out. While the instance closes, its clients log
     * authorization errors, because every request of a killed instance fails with one.
     *
     * <p>An instance that runs in this JVM and writes to a sink is stopped instead: see {@link ExactlyOnce#toSink}.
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

    void startAll() {
        instances.startAll();
    }

    /**
     * Sends the rest of the input while instances are killed, waits until it is processed, stops the instances and
     * reads all data for the verdict.
     */
    Observation finish() {
        List.copyOf(killedBrokers).forEach(this::restartBroker);
        instances.startAll();
        if (settings.source == null) {
            killAtWork();
        } else {
            new SourceKills(settings, input, instances, gateways, this::awaitOutputOf).run();
        }
        input.send(settings.records);
        input.endTransactions();
        // A commit returns before all partitions have their markers: wait until all records can be read.
        if (!await(settings.patience, () -> isNothingOpen(settings.input))) {
            note("transactions of the input are still open");
        }
        List<Input> inputs = input.judged();
        awaitWork(inputs);
        instances.stopAll();
        gateways.requireAlive();
        endTransactions();
        return observe(inputs);
    }

    /**
     * Kills instances in the middle of their work. Every second time all instances are killed together, so that no
     * other instance takes over.
     */
    private void killAtWork() {
        if (instances.areOnlyStopped()) {
            return;
        }
        int wanted = instances.killsAtWork() + settings.kills;
        int each = Math.max(LEAST_FOR_A_KILL, (settings.records - input.sent()) / (settings.kills + 1));
        for (int tries = 0; instances.killsAtWork() < wanted && tries < mostTries(); tries++) {
            awaitIdle(tries == 0 ? settings.patience : SETTLING);
            WriteMoment moment = instances.nextMoment();
            gateways.arm(moment);
            input.sendCommitted(each);
            awaitMoment(moment);
            gateways.withdraw(moment);
            Gateway killed = moment.await(0);
            if (killed == null) {
                note("no kill: no instance wrote anything that could be interrupted");
                return;
            }
            instances.finishKill(killed.instance(), moment.at());
            if (tries % 2 == 1) {
                instances.killAll();
            }
            instances.startAll();
        }
    }

    /** Allows more attempts until the first kill interrupts work, because without one there is no verdict. */
    private int mostTries() {
        return settings.kills * (instances.killsAtWork() == 0 ? MOST_TRIES_FOR_THE_FIRST : TRIES_FOR_A_KILL);
    }

    /**
     * Waits until the application has processed all input, so that it works on the records that are sent next. An
     * application whose committed offsets stop changing counts as idle too.
     */
    private void awaitIdle(Duration most) {
        AtomicReference<Map<String, Long>> last = new AtomicReference<>(Map.of());
        AtomicLong sinceNanos = new AtomicLong(System.nanoTime());
        await(most, () -> {
            if (settings.group.isEmpty()) {
                return visible().size() >= input.committed();
            }
            Map<String, Long> committed = committed();
            if (!committed.equals(last.getAndSet(committed))) {
                sinceNanos.set(System.nanoTime());
            }
            boolean isStill = !committed.isEmpty() && System.nanoTime() - sinceNanos.get() > SETTLING.toNanos();
            return isStill || work.isAllCommitted(committed);
        });
    }

    /** Waits until the moment of the kill has come, or until no instance writes any more. */
    private void awaitMoment(WriteMoment moment) {
        long deadlineNanos = System.nanoTime() + settings.patience.toNanos();
        Gateway killed = moment.await(WRITES_WITHIN_MS);
        while (killed == null && System.nanoTime() - deadlineNanos < 0) {
            cluster.requireNoHalt();
            // The instances may have processed everything before that moment: send more.
            instances.requireRunning();
            if (!gateways.isUsed() && !visible().isEmpty()) {
                note("no kill: the application does not connect to instance.bootstrapServers()");
                return;
            }
            gateways.killAtNextWrite(moment);
            input.sendCommitted(1);
            killed = moment.await(WRITES_WITHIN_MS);
        }
    }

    private void awaitWork(List<Input> inputs) {
        List<Input> expected =
                inputs.stream().filter(one -> one.fate() == InputFate.THERE).toList();
        BooleanSupplier isOut = () -> {
            Set<Long> numbers = new HashSet<>();
            visible().forEach(output -> numbers.add(output.number()));
            return expected.stream().allMatch(one -> numbers.contains(one.number()));
        };
        Map<String, Long> ends = new HashMap<>();
        expected.forEach(one -> ends.merge(Objects.requireNonNull(one.partition()), one.offset() + 1, Math::max));
        BooleanSupplier isPassed = () -> {
            Map<String, Long> committed = committed();
            return ends.entrySet().stream().allMatch(end -> committed.getOrDefault(end.getKey(), 0L) >= end.getValue());
        };
        boolean hasGroup = !settings.group.isEmpty();
        if (await(settings.patience, () -> isOut.getAsBoolean() || (hasGroup && isPassed.getAsBoolean())) && hasGroup) {
            await(SETTLING, () -> isOut.getAsBoolean() && isPassed.getAsBoolean());
        }
    }

    /**
     * Ends transactions that killed instances left open: they hide all later records from {@code read_committed}
     * consumers.
     */
    private void endTransactions() {
        if (!await(SETTLING, this::isNothingOpen)) {
            cluster.clock().advance(LONGEST_TRANSACTION);
            note("advancing the clock until open transactions time out");
            if (!await(settings.patience, this::isNothingOpen)) {
                note("transactions are still open");
            }
        }
    }

    private boolean isNothingOpen() {
        return isNothingOpen(settings.output, settings.input, InternalTopics.CONSUMER_OFFSETS);
    }

    private boolean isNothingOpen(String... topics) {
        List<String> asked = List.of(topics);
        return cluster.partitions().stream()
                .filter(partition -> asked.contains(partition.topic()))
                .allMatch(partition -> partition.highWatermark().isPresent()
                        && partition.highWatermark().equals(partition.lastStableOffset()));
    }

    private Observation observe(List<Input> inputs) {
        List<Output> visible = new ArrayList<>();
        List<Output> inLogs = new ArrayList<>();
        int uncommitted;
        if (settings.sink == null) {
            inLogs.addAll(logs());
            Map<String, Output> byPlace = new HashMap<>();
            inLogs.forEach(output -> byPlace.putIfAbsent(output.partition() + "@" + output.offset(), output));
            for (Output seen : readers.get(0).readToEnd(settings.patience)) {
                Output known = byPlace.get(seen.partition() + "@" + seen.offset());
                visible.add(
                        known == null
                                ? seen
                                : new Output(
                                        seen.number(),
                                        seen.partition(),
                                        seen.offset(),
                                        0,
                                        seen.timestampMs(),
                                        known.producerId(),
                                        known.producerEpoch(),
                                        known.fate()));
            }
            try (TopicReader all = new TopicReader(cluster, settings.output, "read_uncommitted", this::numberOf)) {
                uncommitted = all.readToEnd(settings.patience).size();
            }
        } else {
            visible.addAll(visible());
            uncommitted = visible.size();
        }
        return new Observation(
                settings.seed,
                inputs,
                visible,
                uncommitted,
                inLogs,
                commits.ofRun(),
                committed(),
                events(),
                settings.isTransactional,
                new Kills(instances.kills(), instances.killsAtWork()),
                input.ofOthers());
    }

    /** Returns the part of the output that consumers with {@code read_committed} can read so far. */
    private List<Output> visible() {
        if (settings.sink == null) {
            return readers.get(0).poll();
        }
        List<Output> visible = new ArrayList<>();
        for (long number : settings.sinkNumbers()) {
            if (input.hasSent(number)) {
                visible.add(new Output(
                        number, "the sink", visible.size(), 0, -1, -1, (short) -1, TransactionOutcome.PLAIN));
            }
        }
        return visible;
    }

    /** Returns the output records in the logs of all brokers, those of leaders first. */
    private List<Output> logs() {
        return work.written(true).stream()
                .filter(output -> input.hasSent(output.number()))
                .toList();
    }

    private Map<String, Long> committed() {
        if (settings.group.isEmpty()) {
            return Map.of();
        }
        return cluster.group(settings.group)
                .snapshotIfPresent()
                .map(group -> Map.<String, Long>copyOf(group.committed()))
                .orElse(Map.of());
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

    private boolean await(Duration patience, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        while (!condition.getAsBoolean()) {
            cluster.requireNoHalt();
            instances.requireRunning();
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting for the pipeline", e);
            }
        }
        return true;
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
            gateways.close();
            input.close();
            readers.forEach(TopicReader::close);
        }
    }
}
