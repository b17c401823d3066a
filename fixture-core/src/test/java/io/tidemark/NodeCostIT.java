package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Counts what the event loops of a cluster use. Unlike times, these counts hardly depend on the machine. Each limit is
 * at most twice what was measured.
 */
@Isolated
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads the counters of threads in /proc")
class NodeCostIT {
    private static final int BATCHES = 500;
    private static final int BATCH_BYTES = 64 * 1024;

    private final long descriptorsBefore = descriptors();
    private final Set<Path> tasksBefore = Set.copyOf(list("/proc/self/task"));
    private final Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
    private final Cluster cluster = Cluster.builder()
            .backend(BackendType.IN_JVM)
            .brokers(3)
            .topic("orders")
            .start();

    /** The last value of each counter of each thread, so that sums do not fall when a thread ends. */
    private final Map<Path, Long> counters = new HashMap<>();

    private record Cost(long systemCalls, long allocatedBytes, long wakeUps) {
        Cost per(long count, Cost before) {
            return new Cost(
                    (systemCalls - before.systemCalls) / count,
                    (allocatedBytes - before.allocatedBytes) / count,
                    (wakeUps - before.wakeUps) / count);
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aBatchIsOnTheHeapOnceForEachReplicaAndNeverForAFetch() throws Exception {
        Producer<byte[], byte[]> producer =
                cluster.clients().producer(byte[].class, byte[].class, Map.of("linger.ms", "0"));
        Consumer<byte[], byte[]> consumer = cluster.clients()
                .consumer(
                        byte[].class,
                        byte[].class,
                        Map.of(
                                "max.partition.fetch.bytes",
                                "1",
                                "enable.auto.commit",
                                "false",
                                "receive.buffer.bytes",
                                "-1"));
        consumer.assign(List.of(new TopicPartition("orders", 0)));
        consumer.seek(new TopicPartition("orders", 0), 0);

        Cost produced = costOf(() -> producer.send(new ProducerRecord<>("orders", new byte[BATCH_BYTES]))
                .get());
        Cost fetched = costOf(
                () -> assertThat(consumer.poll(Duration.ofSeconds(30)).count()).isOne());

        assertThat(produced.systemCalls())
                .as("reads and writes for a produced batch")
                .isBetween(1L, 55L);
        assertThat(produced.allocatedBytes()).as("bytes for a produced batch").isBetween(1L, 300_000L);
        assertThat(fetched.systemCalls()).as("reads and writes for a fetch").isBetween(1L, 12L);
        assertThat(fetched.allocatedBytes()).as("bytes for a fetch").isBetween(1L, 12_000L);
    }

    @Test
    void aFollowerGetsTheHighWatermarkWithTheNextBatch() throws Exception {
        Producer<byte[], byte[]> producer =
                cluster.clients().producer(byte[].class, byte[].class, Map.of("batch.size", "1"));

        assertThat(fewestWrites(producer, new ProducerRecord<>("orders", new byte[1_000])))
                .as("writes for a batch: three appends, two fetches, three for each of their responses, and its own")
                .isBetween(1L, 15L);
    }

    /** Returns the nodes' writes for each batch in the best of three rounds, in which the producer does not wait. */
    private long fewestWrites(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record)
            throws Exception {
        producer.send(record).get();
        long fewest = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long before = counter("io", "syscw");
            for (int batch = 0; batch < BATCHES; batch++) {
                producer.send(record);
            }
            producer.flush();
            fewest = Math.min(fewest, (counter("io", "syscw") - before) / BATCHES);
        }
        return fewest;
    }

    @Test
    void aClusterWithAnIdleClientHasFewFilesAndRarelyWakesUp() throws InterruptedException {
        cluster.clients().producer(byte[].class, byte[].class).partitionsFor("orders");
        long fewest = Long.MAX_VALUE;
        for (int second = 0; second < 3; second++) {
            Cost before = cost();
            // This is the period that is measured, not a wait for something.
            Thread.sleep(1_000);
            fewest = Math.min(fewest, cost().per(1, before).wakeUps());
        }

        assertThat(fewest).as("wake-ups of four nodes in a second").isBetween(1L, 300L);
        assertThat(descriptors() - descriptorsBefore)
                .as("files and sockets of four nodes and a client")
                .isLessThan(76);
    }

    @Test
    void manyPartitionsKeepOnlyAFewHundredFilesOpen() {
        // The replicas of a larger topic would get no files while they are empty.
        IntStream.range(0, 4).forEach(number -> cluster.createTopic("many-" + number, topic -> topic.partitions(100)));

        assertThat(descriptors() - descriptorsBefore).isLessThan(600);
    }

    /** Returns the cost of one call in the second of two rounds, since the first one loads classes. */
    private Cost costOf(Callable<?> call) throws Exception {
        Cost before = null;
        for (int round = 0; round < 2; round++) {
            before = cost();
            for (int batch = 0; batch < BATCHES; batch++) {
                call.call();
            }
        }
        return cost().per(BATCHES, before);
    }

    private Cost cost() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long bytes = Thread.getAllStackTraces().keySet().stream()
                .filter(thread ->
                        !threadsBefore.contains(thread) && thread.getName().matches("tidemark-[a-z]+-\\d+"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.threadId()))
                .sum();
        return new Cost(counter("io", "sysc"), bytes, counter("status", "voluntary_ctxt_switches"));
    }

    private long counter(String file, String prefix) {
        for (Path task : list("/proc/self/task")) {
            if (!tasksBefore.contains(task)
                    && lines(task.resolve("comm")).anyMatch(name -> name.startsWith("tidemark-"))) {
                long value = lines(task.resolve(file))
                        .filter(line -> line.startsWith(prefix))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum();
                counters.merge(task.resolve(file), value, Math::max);
            }
        }
        return counters.keySet().stream()
                .filter(path -> path.endsWith(file))
                .mapToLong(counters::get)
                .sum();
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            // The thread has ended.
            return Stream.of();
        }
    }

    private static long descriptors() {
        return list("/proc/self/fd").size();
    }

    private static List<Path> list(String folder) {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
