package io.tidemark.beside.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs whole tests in a separate JVM: first a cold one, then warm ones. Arguments: the name of the cluster and the number
 * of warm rounds.
 */
final class StartMeasurement {
    private static final int BROKERS = 3;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private StartMeasurement() {}

    public static void main(String[] args) throws Exception {
        Contender contender = Contender.named(args[0]);
        long cpuMs = Figure.cpuMs();
        wholeTest(contender, start -> {
            Figure.READY_COLD.reportMillisSince(start);
            Figure.READY_COLD_CPU.report(Figure.cpuMs() - cpuMs);
        });
        for (int round = 0; round < Integer.parseInt(args[1]); round++) {
            long start = System.nanoTime();
            long closeStart = wholeTest(contender, Figure.READY::reportMillisSince);
            Figure.CLOSE.reportMillisSince(closeStart);
            Figure.WHOLE_TEST.reportMillisSince(start);
        }
        // Exit even if a cluster has left a thread behind.
        System.exit(0);
    }

    /**
     * Starts a cluster, creates a topic with three partitions, writes a record, reads it in a consumer group, and closes everything.
     *
     * @param onReady receives the {@link System#nanoTime} at which the start began
     * @return the {@link System#nanoTime} at which the cluster began to close
     */
    static long wholeTest(Contender contender, LongConsumer onReady) throws Exception {
        long start = System.nanoTime();
        try (Contender.Running running = contender.start(BROKERS)) {
            onReady.accept(start);
            running.createTopic("first", BROKERS, BROKERS);
            try (KafkaProducer<byte[], byte[]> producer = running.producer("all", 5)) {
                producer.send(new ProducerRecord<>("first", new byte[1])).get();
            }
            Map<String, Object> member = Map.of(
                    "bootstrap.servers",
                    running.bootstrapServers(),
                    "group.id",
                    "application",
                    "auto.offset.reset",
                    "earliest");
            try (KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(member, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("first"));
                if (consumer.poll(LIMIT).isEmpty()) {
                    throw new IllegalStateException("No record was consumed within " + LIMIT);
                }
            }
            return System.nanoTime();
        }
    }
}
