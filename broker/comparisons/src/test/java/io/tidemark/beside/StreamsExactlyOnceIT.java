package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Kafka Streams with exactly-once processing while brokers and its own processes are killed. It counts the
 * records of each key and writes one count for each record, so a duplicate, missing or reordered count reveals any
 * fault in offsets, state or output. The build runs this with few records, {@code .ci/soak exactly-once} with many.
 */
@Tag("slow")
class StreamsExactlyOnceIT {
    private static final int SHORT_RUN = 2_000;
    private static final int RECORDS = Integer.getInteger("io.tidemark.exactly.once.records", SHORT_RUN);
    private static final long SEED = Long.getLong("io.tidemark.exactly.once.seed", 1);
    /**
     * The number of rounds. In each, a broker and an instance end: killed in even rounds, shut down cleanly in odd
     * ones.
     */
    private static final int ROUNDS = Math.max(2, RECORDS / 10_000);

    private static final int BROKERS = 3;
    private static final int KEYS = 20;
    private static final int PARTITIONS = 2;
    private static final Duration PATIENCE =
            Duration.ofSeconds(Integer.getInteger("io.tidemark.exactly.once.patience", 120));

    @TempDir
    Path folder;

    private final Random random = new Random(SEED);
    private final ServerProcess[] instances = new ServerProcess[2];
    private final Map<String, Long> sentByKey = new TreeMap<>();
    private Cluster cluster;
    private int sent;

    @Test
    void everyRecordIsCountedOnceWhileBrokersAndInstancesDie() throws Exception {
        long started = System.nanoTime();
        try (Cluster all = Cluster.builder()
                .brokers(BROKERS)
                .config("group.min.session.timeout.ms", "1000")
                .config("transaction.abort.timed.out.transaction.cleanup.interval.ms", "500")
                .topic(
                        StreamsCounter.WORDS,
                        topic -> topic.partitions(PARTITIONS).config("min.insync.replicas", "2"))
                .topic(
                        StreamsCounter.COUNTS,
                        topic -> topic.partitions(PARTITIONS).config("min.insync.replicas", "2"))
                .start()) {
            cluster = all;
            CountsReader committed = new CountsReader(cluster, "read_committed");
            CountsReader everything = new CountsReader(cluster, "read_uncommitted");
            try {
                startInstance(0, "first");
                startInstance(1, "second");
                sendAndKill(committed, everything);
                await("all records are counted").atMost(PATIENCE).until(() -> committed.read() >= RECORDS);
                await("all committed counts are read").atMost(PATIENCE).until(committed::isAtEnd);
                await("all counts are read, including uncommitted ones")
                        .atMost(PATIENCE)
                        .until(everything::isAtEnd);
            } catch (Throwable e) {
                throw new AssertionError("Instances:\n" + instances[0].output() + instances[1].output(), e);
            } finally {
                instances[0].close();
                instances[1].close();
            }

            if (RECORDS > SHORT_RUN) {
                System.out.printf(
                        "Seed %d: %d records in %d s; %d brokers and %d instances died; %d counts came out,"
                                + " %d were aborted%n",
                        SEED,
                        RECORDS,
                        (System.nanoTime() - started) / 1_000_000_000,
                        ROUNDS,
                        ROUNDS,
                        committed.size(),
                        everything.size() - committed.size());
            }
            assertThat(committed.counts().keySet()).isEqualTo(sentByKey.keySet());
            committed
                    .counts()
                    .forEach((key, counts) -> assertThat(counts)
                            .as("counts of %s, with seed %d", key, SEED)
                            .isEqualTo(LongStream.rangeClosed(1, sentByKey.get(key))
                                    .boxed()
                                    .toList()));
            everything
                    .counts()
                    .forEach((key, counts) -> assertThat(counts)
                            .as("counts of %s including aborted ones", key)
                            .containsAll(committed.counts().get(key)));
        }
    }

    /** Sends the records in parts, so that there is always work in progress when a broker or an instance ends. */
    private void sendAndKill(CountsReader committed, CountsReader everything) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            boolean isHard = round % 2 == 0;
            int broker = 1 + random.nextInt(BROKERS);
            int instance = random.nextInt(instances.length);

            int before = sent;
            sendUpTo(part(3 * round + 1));
            int half = (before + sent) / 2;
            await("half of the part is counted").atMost(PATIENCE).until(() -> committed.read() >= half);
            if (isHard) {
                cluster.broker(broker).kill();
            } else {
                cluster.broker(broker).stop();
            }
            sendUpTo(part(3 * round + 2));
            int more = Math.min(sent, everything.read() + (sent - before) / 4);
            await("some of the other counts are written").atMost(PATIENCE).until(() -> everything.read() >= more);
            if (isHard) {
                instances[instance].close();
            } else {
                instances[instance].stop();
            }
            startInstance(instance, "instance-of-round-" + round);
            cluster.broker(broker).restart();
            sendUpTo(part(3 * round + 3));
            cluster.awaitHealthy(PATIENCE);
        }
    }

    private static int part(int number) {
        return (int) ((long) RECORDS * number / (3L * ROUNDS));
    }

    private void startInstance(int number, String name) throws Exception {
        instances[number] = StreamsCounter.start(cluster.bootstrapServers(), folder.resolve(name));
    }

    private void sendUpTo(int end) {
        Producer<String, String> producer =
                cluster.clients().producer(String.class, String.class, Map.of("acks", "all", "linger.ms", "5"));
        for (; sent < end; sent++) {
            String key = "key-" + random.nextInt(KEYS);
            sentByKey.merge(key, 1L, Long::sum);
            producer.send(new ProducerRecord<>(StreamsCounter.WORDS, key, Integer.toString(sent)));
        }
        producer.flush();
    }
}
