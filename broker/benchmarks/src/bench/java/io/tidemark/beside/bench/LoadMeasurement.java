package io.tidemark.beside.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures a cluster under load, in a separate JVM. Arguments: the name of the cluster, the number of rounds,
 * and the megabytes that each round writes. The clusters take {@link Turns} round by round. They run more rounds, of
 * which the {@link QuietRounds} count.
 */
final class LoadMeasurement {
    private static final int SMALL = 100;
    private static final int LARGE = 1024;

    /** On two cores, the optimizing compiler is busy for up to ten rounds of a new kind of load. */
    private static final int WARM_UP_ROUNDS_PER_COUNTED = 2;

    /** How many rounds are measured for each one that counts. The logs of more rounds would fill the disk. */
    private static final int ROUNDS_PER_COUNTED = 2;

    private final int rounds;
    private final int megabytes;

    private LoadMeasurement(int rounds, int megabytes) {
        this.rounds = rounds;
        this.megabytes = megabytes;
    }

    public static void main(String[] args) throws Exception {
        Contender contender = Contender.named(args[0]);
        LoadMeasurement measurement = new LoadMeasurement(Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        try (Contender.Running three = contender.start(3)) {
            measurement.produce(three, 3, SMALL, Figure.REPLICATED_SMALL);
            measurement.produce(three, 3, LARGE, Figure.REPLICATED_LARGE);
        }
        try (Contender.Running one = contender.start(1)) {
            measurement.produce(one, 1, LARGE, Figure.SINGLE_LARGE);
            measurement.fetch(one, Figure.SINGLE_LARGE.name());
        }
        // Exit even if a cluster has left a thread behind.
        System.exit(0);
    }

    private void produce(Contender.Running cluster, int replicas, int recordBytes, Figure figure) throws Exception {
        cluster.createTopic(figure.name(), replicas, replicas);
        byte[] value = new byte[recordBytes];
        try (KafkaProducer<byte[], byte[]> producer = cluster.producer(replicas == 1 ? "1" : "all", 5)) {
            // A first batch that comes before its leader is ready could be overtaken, and would never be written.
            for (int partition = 0; partition < replicas; partition++) {
                producer.send(new ProducerRecord<>(figure.name(), partition, null, value))
                        .get();
            }
            new QuietRounds(rounds)
                    // Large records follow small ones, so only a part of the code is compiled again.
                    .afterWarmUp(recordBytes == SMALL ? WARM_UP_ROUNDS_PER_COUNTED * rounds : rounds)
                    .outOf(rounds, ROUNDS_PER_COUNTED * rounds)
                    .eachAfter(() -> touchPageCache(replicas * megabytes))
                    .measure(Figure.PRODUCE_STOLEN, () -> produceRound(producer, value, figure));
        }
    }

    private Runnable produceRound(KafkaProducer<byte[], byte[]> producer, byte[] value, Figure figure)
            throws Exception {
        long records = megabytes * 1_000_000L / value.length;
        AtomicReference<Exception> failure = new AtomicReference<>();
        Callback keepFailure = (written, exception) -> failure.compareAndSet(null, exception);
        long start = System.nanoTime();
        for (long record = 0; record < records; record++) {
            producer.send(new ProducerRecord<>(figure.name(), value), keepFailure);
        }
        producer.flush();
        if (failure.get() != null) {
            throw failure.get();
        }
        double rate = Figure.rate(records * value.length, System.nanoTime() - start);
        return () -> figure.report(rate);
    }

    private void fetch(Contender.Running cluster, String topic) throws Exception {
        QuietRounds measured = new QuietRounds(rounds)
                .afterWarmUp(WARM_UP_ROUNDS_PER_COUNTED * rounds)
                .outOf(rounds, ROUNDS_PER_COUNTED * rounds);
        RawFetch.measure(cluster.bootstrapServers(), topic, measured, 5 * megabytes);
    }

    /**
     * Writes and deletes a file as large as the logs of a round. A virtual machine may return free memory to its host,
     * and the first write to such memory takes up to five times as long. That time would count as the brokers'.
     */
    static void touchPageCache(int megabytes) throws IOException {
        Path file = Files.createTempFile("page-cache", null);
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer megabyte = ByteBuffer.allocate(1024 * 1024);
            for (int written = 0; written < megabytes; written++) {
                channel.write(megabyte.clear());
            }
        }
    }
}
