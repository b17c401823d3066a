package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.ScheduledTasks;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.WorkFilter;
import io.tidemark.chaos.internal.proxy.BackOffClock;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.chaos.internal.proxy.service.Witness;
import io.tidemark.chaos.internal.replay.Authorship.Written;
import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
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
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** One replay: a copy of the cluster, and new instances of the application behind their gateways. */
final class RunningCopy implements AutoCloseable {
    /** Shorter than the timeout of a request. */
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(25);

    final Cluster copy;
    final CommittedRecords logs;
    final Traffic traffic;
    final Instances instances;
    final SupervisedWaits waits;
    final ServiceActivity services = new ServiceActivity();

    /** When a service has last got a request while no scheduled task was running. */
    volatile long besideTimersNanos = SystemTime.nanos();

    /** The offset at which the outcome begins in each partition. */
    private final Map<String, Long> starts = new HashMap<>();

    /** The end of each partition before the instances started. */
    private final Map<String, Long> openings = new HashMap<>();

    private final Set<String> sentOffsets = new HashSet<>();
    private final Producer<byte[], byte[]> producer;
    private final Gateways gateways;
    private final Set<Gateway> starting = ConcurrentHashMap.newKeySet();
    private boolean hasOutcome;

    /**
     * @param earlier the traffic of the last run, with the steps that are known
     * @param guard sees each request to a service last
     */
    RunningCopy(Cluster copy, Optional<Traffic> earlier, Duration patience, Witness guard, ScheduledTasks tasks) {
        this.copy = copy;
        this.logs = new CommittedRecords(copy);
        noteEnds(openings);
        this.gateways = new Gateways(copy);
        this.traffic =
                earlier.map(last -> new Traffic(gateways, last)).orElseGet(() -> new Traffic(gateways, WorkFilter.ALL));
        traffic.tellTransactionsApart();
        this.instances = new Instances(new Instances.Setup(0, patience, false, false, true), traffic, note -> {});
        this.waits = new SupervisedWaits(() -> {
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
        gateways.backOffs().ifPresent(BackOffClock::retryAtOnce);
        gateways.witness(guard);
        gateways.intercept(exchange -> {
            traffic.on(exchange);
            if (exchange.apiKey() == null) {
                services.on(exchange);
                if (!exchange.isAnswered() && !tasks.isRunning()) {
                    besideTimersNanos = SystemTime.nanos();
                }
            }
            if (starting.contains(exchange.gateway()) && exchange.apiKey() == ApiKey.FETCH && !exchange.isAnswered()) {
                exchange.hold();
            }
        });
    }

    /** Holds the fetches of an instance while it starts. One that needs records to start gets them after a while. */
    void withoutInput(Gateway gateway, Runnable start) {
        Runnable release = () -> {
            if (starting.remove(gateway)) {
                gateway.resume();
            }
        };
        starting.add(gateway);
        gateways.schedule(LONGEST_HOLD, release);
        try {
            start.run();
        } finally {
            gateways.run(release);
        }
    }

    boolean hasOutcome() {
        return hasOutcome;
    }

    /** @param countsStart false leaves all records so far out of the outcome */
    void beginOutcome(boolean countsStart) {
        hasOutcome = true;
        if (countsStart) {
            starts.putAll(openings);
        } else {
            noteEnds(starts);
        }
    }

    private void noteEnds(Map<String, Long> ends) {
        copy.partitions()
                .forEach(partition ->
                        ends.put(partition.name(), partition.highWatermark().orElse(0)));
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

    static List<ProducerRecord<byte[], byte[]>> copiesOf(List<Sent> portion) {
        return portion.stream()
                .map(sent -> copyOf(sent.topic(), sent.partition().partition(), sent.record()))
                .toList();
    }

    void send(List<ProducerRecord<byte[], byte[]>> records) {
        List<Future<RecordMetadata>> results =
                records.stream().map(producer::send).toList();
        producer.flush();
        try {
            for (Future<RecordMetadata> result : results) {
                RecordMetadata at = result.get();
                sentOffsets.add(at.topic() + "-" + at.partition() + "@" + at.offset());
            }
        } catch (ExecutionException e) {
            throw new CannotReplay("a copy of the cluster refuses its input: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CannotReplay("its thread was interrupted");
        }
    }

    static ProducerRecord<byte[], byte[]> copyOf(String topic, int partition, ReplicaRecord record) {
        ProducerRecord<byte[], byte[]> copy =
                new ProducerRecord<>(topic, partition, record.timestampMs(), record.key(), record.value());
        record.headers().forEach(header -> copy.headers().add(header.name(), header.value()));
        return copy;
    }

    /** Kills the instances that still run. */
    @Override
    public void close() {
        try (copy;
                gateways) {
            instances.close();
            logs.noteSecrets(this::startOf);
        }
    }
}
