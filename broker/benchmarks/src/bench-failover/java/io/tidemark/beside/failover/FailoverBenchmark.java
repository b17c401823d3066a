package io.tidemark.beside.failover;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Repeatedly kills the leader of a partition with three replicas, and measures the time from the kill to the
 * acknowledgement of the next write with acks=all. Arguments: the number of kills for each cluster, and the version of
 * Apache Kafka.
 */
final class FailoverBenchmark {
    private static final String TOPIC = "failover";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private FailoverBenchmark() {}

    public static void main(String[] args) throws Exception {
        int kills = Integer.parseInt(args[0]);
        List<Double> ours;
        try (FailoverContender tidemark = new TidemarkFailover()) {
            ours = measure(tidemark, kills);
        }
        List<Double> theirs;
        try (FailoverContender kafka = new KafkaFailover()) {
            theirs = measure(kafka, kills);
        }
        System.out.printf(
                "Kill to the next acknowledged write; broker.session.timeout.ms=1000; Java %s, %d cores; ms%n",
                System.getProperty("java.version"), Runtime.getRuntime().availableProcessors());
        print("tidemark, in one JVM", ours);
        print("Apache Kafka " + args[1] + ", processes", theirs);
        System.exit(0);
    }

    private static List<Double> measure(FailoverContender cluster, int kills) throws Exception {
        Map<String, Object> address = Map.of("bootstrap.servers", cluster.bootstrapServers());
        List<Double> tookMs = new ArrayList<>();
        try (Admin admin = Admin.create(address);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(address, new StringSerializer(), new StringSerializer())) {
            createTopic(admin);
            // The first round is a warm-up.
            for (int round = 0; round <= kills; round++) {
                int leader = awaitFullIsr(admin).leader().id();
                send(producer);
                long killedNanos = System.nanoTime();
                cluster.kill(leader);
                send(producer);
                long tookNanos = System.nanoTime() - killedNanos;
                cluster.restart(leader);
                if (round > 0) {
                    tookMs.add(tookNanos / 1e6);
                }
            }
        } catch (Exception e) {
            throw new IllegalStateException("The measurement failed. " + cluster.output(), e);
        }
        return tookMs;
    }

    private static void send(KafkaProducer<String, String> producer) throws ExecutionException, InterruptedException {
        producer.send(new ProducerRecord<>(TOPIC, 0, "key", "value")).get();
    }

    /** Waits until all brokers are available, and creates the topic. */
    private static void createTopic(Admin admin) throws Exception {
        await("three brokers")
                .atMost(LIMIT)
                .until(() -> admin.describeCluster().nodes().get().size() == 3);
        admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 3).configs(Map.of("min.insync.replicas", "2"))))
                .all()
                .get();
    }

    private static TopicPartitionInfo awaitFullIsr(Admin admin) {
        // A broker of Apache Kafka may not know a topic yet whose creation was confirmed.
        return await("a full ISR")
                .atMost(LIMIT)
                .ignoreExceptionsMatching(failure -> failure.getCause() instanceof UnknownTopicOrPartitionException)
                .until(
                        () -> admin.describeTopics(List.of(TOPIC))
                                .allTopicNames()
                                .get()
                                .get(TOPIC)
                                .partitions()
                                .get(0),
                        partition -> partition.isr().size() == 3 && partition.leader() != null);
    }

    private static void print(String contender, List<Double> tookMs) {
        double[] sorted =
                tookMs.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        double middle = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        System.out.printf(
                "%-34s n %d  median %.0f (%.0f to %.0f)%n",
                contender, sorted.length, middle, sorted[0], sorted[sorted.length - 1]);
    }
}
