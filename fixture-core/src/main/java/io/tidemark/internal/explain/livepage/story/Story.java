package io.tidemark.internal.explain.livepage.story;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.TopicSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A lesson about Kafka in a few steps.
 *
 * @param title the name on its button
 * @param introduction the text before the first step
 * @param focus the part of the page to show first
 * @param topic the settings of its topic
 * @param steps creates the steps for the first partition of that topic
 */
public record Story(
        String title,
        String introduction,
        Focus focus,
        Consumer<TopicSpec.Builder> topic,
        Function<PartitionHandle, List<Step>> steps) {
    public static final String TOPIC = "orders";

    /** The value of every timeout that would otherwise end while the reader thinks. */
    static final Duration PATIENCE = Duration.ofHours(12);

    static final int STEP_TIMEOUT_MS = 20_000;

    /** A part of the page. */
    public enum Focus {
        PARTITIONS,
        RECORDS,
        GROUPS
    }

    /**
     * One step of a story.
     *
     * @param label what it does
     * @param explanation what can be seen afterwards, and why
     * @param action returns when the explanation is true
     */
    public record Step(String label, String explanation, Runnable action) {}

    public static List<Story> all() {
        return List.of(StalledFollower.story(), WatermarkTimeline.story(), Compaction.story(), Rebalances.story());
    }

    /** Starts a cluster for this story, which the caller closes. */
    public Cluster startCluster() {
        String patienceMs = Long.toString(PATIENCE.toMillis());
        return Cluster.builder()
                .backend(BackendType.IN_JVM)
                .brokers(3)
                .config("replica.lag.time.max.ms", patienceMs)
                // A busy machine must not change a leader in the middle of a story.
                .config("broker.session.timeout.ms", "9000")
                .config("transaction.max.timeout.ms", patienceMs)
                .config("group.consumer.session.timeout.ms", patienceMs)
                .config("group.consumer.max.session.timeout.ms", patienceMs)
                .config("tidemark.group.disconnect.timeout.ms", "0")
                .topic(TOPIC, topic)
                .start();
    }

    /** Waits until a value is as the story says. */
    static <T> void expect(String name, T expected, Supplier<T> actual) {
        Readiness.awaitNothing(
                () -> {},
                () -> Stream.of(actual.get())
                        .filter(found -> !found.equals(expected))
                        .map(found -> "it is " + found + ". If you have changed the cluster, begin the story again")
                        .toList(),
                "The " + name + " is not " + expected,
                STEP_TIMEOUT_MS);
    }
}
