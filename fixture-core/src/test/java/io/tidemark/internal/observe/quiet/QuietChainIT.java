package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.internal.observe.quiet.Relay.Commit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Records pass through chains of one to five applications, which take random times and commit in different ways. The
 * cluster must never be quiet before the last application has finished. {@code .ci/soak quiet} tries fresh seeds.
 */
@Tag("slow")
class QuietChainIT {
    private static final int RUNS = Integer.getInteger("io.tidemark.quiet.runs", 8);
    private static final long SEED = Long.getLong("io.tidemark.quiet.seed", 1);

    /** The machine may be busy. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** So that a cluster does not collect too many groups, each of which is read at every check. */
    private static final int CHAINS_PER_CLUSTER = 5;

    private static final int RUNS_PER_CHAIN = 20;

    @Test
    void isNeverQuietBeforeTheLastApplicationHasFinished() throws Exception {
        int runs = 0;
        for (long seed = SEED; runs < RUNS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            try (Cluster cluster =
                    Cluster.builder().brokers(random.nextInt(1, 4)).seed(seed).start()) {
                for (int chain = 0; chain < CHAINS_PER_CLUSTER && runs < RUNS; chain++) {
                    int count = Math.min(RUNS_PER_CHAIN, RUNS - runs);
                    runChain(cluster, random.split(), count, "seed " + seed + ", chain " + chain);
                    runs += count;
                }
            }
        }
        System.out.println(runs + " runs from seed " + SEED + " were quiet in time and not too early");
    }

    private static void runChain(Cluster cluster, SplittableRandom random, int runs, String name) throws Exception {
        int length = random.nextInt(1, 6);
        List<String> topics = new ArrayList<>();
        for (int i = 0; i <= length; i++) {
            int partitions = random.nextInt(1, 4);
            topics.add(cluster.createTopic(topic -> topic.partitions(partitions)));
        }
        List<Relay> relays = new ArrayList<>();
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            for (int i = 0; i < length; i++) {
                relays.add(relay(cluster, topics.get(i), topics.get(i + 1), random.split()));
            }
            for (Relay relay : relays) {
                assertThat(cluster.group(relay.groupId())).eventually(PATIENCE).hasState("Stable");
            }
            int sent = 0;
            for (int run = 0; run < runs; run++) {
                int records = random.nextInt(1, 4);
                for (int i = 0; i < records; i++) {
                    producer.send(new ProducerRecord<>(topics.get(0), "record")).get();
                }
                sent += records;

                assertThat(cluster).eventually(PATIENCE).isQuiet();

                assertThat(relays)
                        .as("records finished by each of %s applications in run %s of %s", length, run, name)
                        .extracting(Relay::finished)
                        .containsOnly(sent);
                assertThat(cluster.topic(topics.get(length))).readCommitted().hasRecords(sent);
            }
        } finally {
            relays.forEach(Relay::close);
        }
    }

    private static Relay relay(Cluster cluster, String from, String to, SplittableRandom random) {
        Commit commit = Commit.values()[random.nextInt(Commit.values().length)];
        // With the newer protocol, automatic commits come from another thread, and may include a record in progress.
        String protocol = commit == Commit.AUTOMATIC || random.nextBoolean() ? "classic" : "consumer";
        return new Relay(cluster, from, to, commit, protocol, () -> work(random));
    }

    /** Takes no time in half of the cases, and up to 60 ms in the others. */
    private static void work(SplittableRandom random) {
        if (random.nextBoolean()) {
            LockSupport.parkNanos(random.nextLong(TimeUnit.MILLISECONDS.toNanos(60)));
        }
    }
}
