package io.tidemark.beside.bench;

import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures how long a producer waits for one record through three brokers, in a separate JVM. Arguments: the name of the
 * cluster, the number of rounds, and the milliseconds of each. All clusters get the same time, so that the host is as
 * likely to disturb their rounds. They take {@link Turns} until they have enough {@link QuietRounds}.
 */
final class LatencyMeasurement {
    private static final int MOST_ROUNDS_PER_COUNTED = 10;

    /** Apache Kafka writes few records in its first rounds, so its compiler is busy for about 25 of them. */
    private static final int WARM_UP_ROUNDS_PER_COUNTED = 6;

    private static final int LEAST_RECORDS = 100;
    private static final int RECORD_BYTES = 100;

    private LatencyMeasurement() {}

    public static void main(String[] args) throws Exception {
        int rounds = Integer.parseInt(args[1]);
        long roundNanos = Long.parseLong(args[2]) * 1_000_000;
        try (Contender.Running cluster = Contender.named(args[0]).start(3);
                KafkaProducer<byte[], byte[]> producer = cluster.producer("all", 0)) {
            cluster.createTopic("latency", 1, 3);
            new QuietRounds(rounds)
                    .afterWarmUp(WARM_UP_ROUNDS_PER_COUNTED * rounds)
                    .outOf(rounds, MOST_ROUNDS_PER_COUNTED * rounds)
                    .measure(Figure.LATENCY_STOLEN, () -> {
                        long[] nanos = sortedLatencies(producer, roundNanos);
                        return () -> {
                            Figure.MEDIAN_LATENCY.report(nanos[nanos.length / 2] / 1e6);
                            Figure.LATENCY.report(nanos[nanos.length * 99 / 100 - 1] / 1e6);
                        };
                    });
        }
        // Exit even if a cluster has left a thread behind.
        System.exit(0);
    }

    private static long[] sortedLatencies(KafkaProducer<byte[], byte[]> producer, long roundNanos) throws Exception {
        LongStream.Builder nanos = LongStream.builder();
        long end = System.nanoTime() + roundNanos;
        for (int record = 0; record < LEAST_RECORDS || System.nanoTime() - end < 0; record++) {
            long start = System.nanoTime();
            producer.send(new ProducerRecord<>("latency", new byte[RECORD_BYTES]))
                    .get();
            nanos.add(System.nanoTime() - start);
        }
        return nanos.build().sorted().toArray();
    }
}
