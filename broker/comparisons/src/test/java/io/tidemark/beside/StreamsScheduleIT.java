package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.schedule.FaultSeverity;
import io.tidemark.chaos.schedule.FaultType;
import io.tidemark.chaos.schedule.Schedule;
import io.tidemark.chaos.schedule.ScheduleResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kafka Streams joins two topics and counts words exactly once, while a random schedule disturbs the brokers and its group,
 * and instances are replaced. The test has one seed for each protocol, {@code .ci/soak group-storm} has
 * more.
 */
@Tag("long")
class StreamsScheduleIT {
    private static final int SEEDS = Integer.getInteger("io.tidemark.storm.streams.seeds", 1);
    private static final long FIRST_SEED = Long.getLong("io.tidemark.storm.seed", 1);
    private static final Duration DURATION = Duration.ofSeconds(8);
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"streams", "classic"})
    void everyWordIsCountedOnce(String protocol) throws Exception {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Schedule schedule = schedule(seed);
            try {
                ScheduleResult played =
                        count(protocol, schedule, new SplittableRandom(seed), folder.resolve(protocol + "-" + seed));
                // A fresh seed may draw only faults that meet no request.
                if (seed == 1) {
                    assertThat(played.triggerCounts().keySet())
                            .as("actions that were triggered")
                            .anyMatch(faultType -> faultType.severity() != FaultSeverity.NONE);
                }
            } catch (Exception | AssertionError e) {
                throw new AssertionError("Seed " + seed + " failed, with the schedule\n" + schedule, e);
            }
        }
    }

    private static Schedule schedule(long seed) {
        return Schedule.random(seed, 1, 2, 3)
                .topic(WordCount.LINES, WordCount.PARTITIONS)
                .groups(WordCount.APPLICATION)
                .with(
                        FaultType.KILL,
                        FaultType.STOP,
                        FaultType.PAUSE,
                        FaultType.ISOLATE,
                        FaultType.LOSE_ANSWER,
                        FaultType.CLOSE_CONNECTION,
                        FaultType.REBALANCE,
                        FaultType.MOVE_GROUP,
                        FaultType.SHUFFLE_LEADERS)
                .every(Duration.ofSeconds(2))
                .lasting(DURATION)
                .build();
    }

    private static ScheduleResult count(String protocol, Schedule schedule, SplittableRandom random, Path state)
            throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .config("min.insync.replicas", "2")
                        .topic(WordCount.LINES, topic -> topic.partitions(WordCount.PARTITIONS))
                        .topic(WordCount.APPROVALS, topic -> topic.partitions(WordCount.PARTITIONS))
                        .topic(StreamsCounter.COUNTS)
                        .start();
                Chaos chaos = Chaos.on(cluster);
                ApprovedLines lines = new ApprovedLines(cluster.bootstrapServers())) {
            CountsReader counts = new CountsReader(cluster, "read_committed");
            WordCount[] instances = new WordCount[2];
            try {
                for (int i = 0; i < instances.length; i++) {
                    instances[i] = new WordCount(cluster.bootstrapServers(), protocol, state.resolve("instance-" + i));
                }
                lines.send(3);
                await("the first words are counted").atMost(PATIENCE).until(() -> lines.areCounted(counts));

                CompletableFuture<ScheduleResult> playing =
                        CompletableFuture.supplyAsync(() -> schedule.play(cluster, chaos, PATIENCE));
                for (int round = 0; !playing.isDone(); round++) {
                    lines.send(6);
                    int backlog = 200;
                    await("some words are counted").atMost(PATIENCE).until(() -> lines.backlog(counts) < backlog);
                    if (round % 10 == 9) {
                        int replaced = random.nextInt(instances.length);
                        instances[replaced].close();
                        // Half of the new instances have no state, and restore it from the changelogs.
                        String name = random.nextBoolean() ? "instance-" + replaced : "instance-of-round-" + round;
                        instances[replaced] = new WordCount(cluster.bootstrapServers(), protocol, state.resolve(name));
                    }
                }
                ScheduleResult played = playing.get();
                lines.send(3);
                await("all words are counted").atMost(PATIENCE).until(() -> lines.areCounted(counts));
                lines.verify(counts);
                return played;
            } finally {
                for (WordCount instance : instances) {
                    if (instance != null) {
                        instance.close();
                    }
                }
            }
        }
    }
}
