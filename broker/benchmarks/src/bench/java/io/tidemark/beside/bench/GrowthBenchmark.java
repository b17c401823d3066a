package io.tidemark.beside.bench;

import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Shows how Tidemark's times grow with the size of a test. Growth is linear if the time for each unit stays the same.
 * The smallest size runs once before, so that classes are loaded.
 */
final class GrowthBenchmark {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Prepares a test of a size, and returns the part that is measured. */
    private interface Scenario {
        Runnable prepare(int size);
    }

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    private GrowthBenchmark() {}

    public static void main(String[] args) throws Exception {
        GrowthBenchmark growth = new GrowthBenchmark();
        System.out.printf("%-22s %8s %10s %12s %22s%n", "", "ms", "ms each", "open files", "idle CPU, % of a core");
        growth.measure("brokers", size -> () -> growth.start(size), 3, 12, 48);
        growth.measure("partitions", growth::partitions, 1_000, 4_000, 16_000);
        growth.measure("members", growth::members, 1, 50, 200);
        growth.measure("transactions", growth::transactions, 10, 100, 400);
        growth.measure("clusters", size -> () -> IntStream.range(0, size).forEach(each -> growth.start(3)), 1, 10, 100);
    }

    private void measure(String unit, Scenario scenario, int... sizes) throws Exception {
        scenario.prepare(sizes[0]).run();
        closeAll();
        for (int size : sizes) {
            Runnable measured = scenario.prepare(size);
            long start = System.nanoTime();
            measured.run();
            double ms = (System.nanoTime() - start) / 1e6;
            double idleMs = NodeUsage.idleCpuMsPerSecond();
            System.out.printf(
                    "%6d %-15s %8.0f %10.2f %12d %22.0f%n",
                    size, unit, ms, ms / size, NodeUsage.openFiles(), idleMs / 10);
            closeAll();
        }
    }

    private void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private Cluster start(int brokers) {
        Cluster cluster = Cluster.builder().brokers(brokers).startTimeout(LIMIT).start();
        opened.push(cluster);
        return cluster;
    }

    /** Creates partitions with three replicas, in topics of 1,000. */
    private Runnable partitions(int size) {
        Cluster cluster = start(3);
        return () -> IntStream.range(0, size / 1_000)
                .forEach(number -> cluster.createTopic("topic-" + number, topic -> topic.partitions(1_000)));
    }

    /** Lets consumers join a group, until each has one partition. */
    private Runnable members(int size) {
        Cluster cluster = start(3);
        cluster.createTopic("orders", topic -> topic.partitions(size));
        List<Consumer<String, String>> members = Stream.generate(
                        () -> cluster.clients().consumer(String.class, String.class, Map.of("group.id", "billing")))
                .limit(size)
                .toList();
        return () -> {
            members.forEach(member -> member.subscribe(List.of("orders")));
            await("a partition for each member")
                    .atMost(LIMIT)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        members.forEach(member -> member.poll(Duration.ZERO));
                        return members.stream()
                                .allMatch(member -> member.assignment().size() == 1);
                    });
        };
    }

    /** Opens transactions on one partition, and then commits them. */
    private Runnable transactions(int size) {
        Cluster cluster = start(3);
        cluster.createTopic("orders", topic -> topic.partitions(1));
        List<Producer<String, String>> producers = IntStream.range(0, size)
                .<Producer<String, String>>mapToObj(number -> cluster.clients()
                        .producer(
                                String.class,
                                String.class,
                                Map.of("transactional.id", "billing-" + number, "retry.backoff.ms", "5")))
                .toList();
        producers.forEach(Producer::initTransactions);
        return () -> {
            for (Producer<String, String> producer : producers) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "order"));
                producer.flush();
            }
            producers.forEach(Producer::commitTransaction);
        };
    }
}
