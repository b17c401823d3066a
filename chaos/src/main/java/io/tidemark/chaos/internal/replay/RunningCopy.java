package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.run.TimeLimit;
import io.tidemark.chaos.internal.engine.topics.CommittedRecords;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkFilter;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.chaos.internal.replay.Authorship.Written;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.chaos.internal.replay.loop.Noise;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** One replay: a copy of the cluster, and new instances of the application behind their gateways. */
final class RunningCopy implements AutoCloseable {
    /** Shorter than the timeout of a request. */
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(25);

    final Cluster copy;
    final CommittedRecords<ReplicaRecord> logs;
    final Traffic traffic;
    final Instances instances;
    final SupervisedWaits waits;
    final ServiceActivity services;

    /** When a service has last got a request while no scheduled task was running. */
    volatile long besideTimersNanos = SystemTime.nanos();

    /** The offset at which the outcome begins in each partition. */
    private final Map<String, Long> starts = new HashMap<>();

    /** The end of each partition before the instances started. */
    private final Map<String, Long> openings;

    private final Set<String> sentOffsets = new HashSet<>();
    private final Producer<byte[], byte[]> producer;
    private final Gateways gateways;
    private final Set<Gateway> starting = ConcurrentHashMap.newKeySet();
    private final TimeLimit limit;
    private boolean hasOutcome;

    /** @param earlier the traffic of the last run, with the steps that are known */
    RunningCopy(Cluster copy, Optional<Traffic> earlier, ReplayEnvironment environment, Noise noise) {
        this.services = new ServiceActivity(noise.places());
        this.limit = environment.limits();
        this.copy = copy;
        this.logs = new CommittedRecords<>(copy, Map.of(), (partition, record) -> record);
        this.openings = CommittedRecords.endsOf(copy);
        this.gateways = new Gateways(copy);
        this.traffic =
                earlier.map(last -> new Traffic(gateways, last)).orElseGet(() -> new Traffic(gateways, WorkFilter.ALL));
        traffic.tellTransactionsApart();
        this.instances =
                new Instances(new Instances.Setup(0, environment.patience(), false, false, true), traffic, note -> {});
        instances.limitWaitsBy(limit);
        this.waits = new SupervisedWaits(() -> {
            limit.requireTime();
            copy.requireNoHalt();
            instances.supervise(true);
        });
        // It lingers until the flush, so that a portion is one batch in each partition.
        this.producer = copy.clients()
                .producer(
                        byte[].class,
                        byte[].class,
                        Map.of("linger.ms", "10000", "batch.size", "1000000", "enable.idempotence", "false"));
        gateways.shortenFetches();
        gateways.shortenWaits();
        gateways.witness(environment.guard());
        gateways.intercept(exchange -> {
            traffic.on(exchange);
            if (exchange.apiKey() == null) {
                services.on(exchange);
                if (!exchange.isAnswered() && !environment.tasks().isRunning()) {
                    besideTimersNanos = SystemTime.nanos();
                }
            }
            if (starting.contains(exchange.gateway())
                    && traffic.of(exchange.gateway().instance()).group().hasLeft()) {
                // A start that has failed closes its consumers, which wait for their fetches.
                release(exchange.gateway());
            } else if (starting.contains(exchange.gateway())
                    && exchange.apiKey() == ApiKey.FETCH
                    && !exchange.isAnswered()) {
                exchange.hold();
            }
        });
    }

    /** Runs the code with which an application starts, and interrupts it at the time limit. */
    void startWithinLimit(Runnable start) {
        limit.requireTime();
        Thread thread = Thread.currentThread();
        AtomicBoolean isRunning = new AtomicBoolean(true);
        gateways.schedule(limit.left().plusMillis(1), () -> {
            synchronized (isRunning) {
                if (isRunning.getAndSet(false)) {
                    thread.interrupt();
                }
            }
        });
        try {
            start.run();
        } finally {
            synchronized (isRunning) {
                if (!isRunning.getAndSet(false)) {
                    // The interrupt must not reach the undo.
                    Thread.interrupted();
                }
            }
            // This replaces the failure of an interrupted start, for which the application is not to blame.
            limit.requireTime();
        }
    }

    /** Holds the fetches of an instance while it starts. One that needs records to start gets them after a while. */
    void withoutInput(Gateway gateway, Runnable start) {
        starting.add(gateway);
        gateways.schedule(LONGEST_HOLD, () -> release(gateway));
        try {
            start.run();
        } finally {
            gateways.run(() -> release(gateway));
        }
    }

    private void release(Gateway gateway) {
        if (starting.remove(gateway)) {
            gateway.resume();
        }
    }

    boolean hasOutcome() {
        return hasOutcome;
    }

    /** @param countsStart false leaves all records so far out of the outcome */
    void beginOutcome(boolean countsStart) {
        hasOutcome = true;
        starts.putAll(countsStart ? openings : CommittedRecords.endsOf(copy));
    }

    /** Returns the records of the outcome, without those in which a framework keeps its state. */
    List<Written> written() {
        return logs.partitions().stream()
                .filter(partition -> !traffic.topics().isInternal(partition.topic()))
                .flatMap(partition -> outputOf(partition).stream()
                        .map(record ->
                                new Written(new TopicPartition(partition.topic(), partition.partition()), record)))
                .toList();
    }

    /** Returns {@link Long#MAX_VALUE} until the outcome has begun. */
    long startOf(PartitionState partition) {
        return starts.getOrDefault(partition.name(), hasOutcome ? 0 : Long.MAX_VALUE);
    }

    /** Returns the records that the application has written since the outcome began. */
    List<ReplicaRecord> outputOf(PartitionState partition) {
        return partition.highWatermark().orElse(Long.MAX_VALUE) <= startOf(partition)
                ? List.of()
                : logs.of(partition).stream()
                        .filter(record -> record.offset() >= startOf(partition)
                                && !sentOffsets.contains(partition.name() + "@" + record.offset()))
                        .toList();
    }

    void send(List<ProducerRecord<byte[], byte[]>> records) {
        List<Future<RecordMetadata>> results =
                records.stream().map(producer::send).toList();
        producer.flush();
        for (Future<RecordMetadata> result : results) {
            RecordMetadata at = resultOf(result, "a copy of the cluster refuses its input");
            sentOffsets.add(at.topic() + "-" + at.partition() + "@" + at.offset());
        }
    }

    /** Waits for a request to a copy. Its failure ends the replays. */
    static <T> T resultOf(Future<T> request, String failure) {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw new CannotReplay(failure + ": " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CannotReplay("its thread was interrupted");
        }
    }

    /** Kills the instances that still run. */
    @Override
    public void close() {
        try (copy;
                gateways) {
            instances.close();
            CommittedRecords.noteSecrets(copy, this::startOf);
        }
    }
}
