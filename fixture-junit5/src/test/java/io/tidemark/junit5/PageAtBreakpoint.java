package io.tidemark.junit5;

import io.tidemark.Cluster;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * A program for the browser tests of the live page. It runs a test with {@code page = true} that stands still as at a breakpoint,
 * and does what an application or a test would do for each line of its input.
 */
public final class PageAtBreakpoint {
    private PageAtBreakpoint() {}

    public static void main(String[] arguments) {
        InnerRun.of(Stopped.class).passed(1);
    }

    /** A stalled follower stays in the ISR for longer than the 30 seconds for which the fixture waits for an answer. */
    @KafkaCluster(
            brokers = 3,
            page = true,
            config = {"broker.session.timeout.ms=9000", "replica.lag.time.max.ms=40000"})
    static class Stopped {
        @Test
        void obeysItsInput(Cluster cluster) throws Exception {
            System.out.println("page.url=" + cluster.openPage());
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                obey(cluster, List.of(line.split(" ", 3)));
                System.out.println("done=" + line);
            }
        }

        private static void obey(Cluster cluster, List<String> words) throws ExecutionException, InterruptedException {
            switch (words.get(0)) {
                case "create" -> cluster.createTopic(words.get(1), topic -> topic.partitions(number(words, 2)));
                case "delete" ->
                    cluster.clients()
                            .admin()
                            .deleteTopics(List.of(words.get(1)))
                            .all()
                            .get();
                case "write" -> write(cluster, words.get(1), words.get(2), 1);
                case "flood" -> write(cluster, words.get(1), "x".repeat(100_000), number(words, 2));
                case "commit" ->
                    cluster.clients()
                            .consumer(String.class, String.class, Map.of("group.id", "billing"))
                            .commitSync(Map.of(
                                    new TopicPartition(words.get(1), 0), new OffsetAndMetadata(number(words, 2))));
                case "stall" ->
                    cluster.links().stallReplication(number(words, 1)).maybe();
                case "isolate" -> cluster.links().isolate(number(words, 1)).maybe();
                case "fence" -> cluster.transactions().fence(words.get(1));
                case "reset" -> cluster.reset();
                default -> throw new IllegalArgumentException("Unknown command " + words);
            }
        }

        private static int number(List<String> words, int index) {
            return Integer.parseInt(words.get(index));
        }

        private static void write(Cluster cluster, String topic, String value, int count) {
            try (Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("compression.type", "gzip"))) {
                for (int i = 0; i < count; i++) {
                    var _ = producer.send(new ProducerRecord<>(topic, 0, "key", value));
                }
            }
        }
    }
}
