package io.tidemark.chaos.sequences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.assertions.TidemarkAssertions;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads topics with a real consumer, and checks that the assertions have foretold what it gets. */
final class Reading {
    private Reading() {}

    /** Reads from the group's offsets to the last stable offsets, commits, and returns the offsets of the records. */
    static Map<Integer, String> consume(Stage stage, Step step) {
        Map<TopicPartition, PartitionState> led = new HashMap<>();
        step.topics().stream()
                .map(stage.partitions::get)
                .filter(partition -> partition.leader().isPresent())
                .forEach(partition -> led.put(new TopicPartition(partition.topic(), 0), partition));
        Map<Integer, String> results = new TreeMap<>();
        if (led.isEmpty()) {
            return results;
        }
        Map<String, String> settings = Map.of(
                "bootstrap.servers", stage.cluster.broker(1).address(),
                "group.id", Stage.GROUP,
                "enable.auto.commit", "false",
                "fetch.max.wait.ms", "20",
                "isolation.level", "read_committed");
        try (Consumer<String, String> consumer =
                stage.cluster.clients().consumer(String.class, String.class, settings)) {
            consumer.assign(led.keySet());
            Map<TopicPartition, OffsetAndMetadata> commits = consumer.committed(led.keySet());
            Map<TopicPartition, List<Long>> read = new HashMap<>();
            led.keySet().forEach(partition -> read.put(partition, new ArrayList<>()));
            Wait.upTo(Stage.PATIENCE, "the consumer").until(() -> {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> Objects.requireNonNull(read.get(new TopicPartition(record.topic(), 0)))
                                .add(record.offset()));
                return led.entrySet().stream()
                        .allMatch(each -> isAtEnd(each.getValue(), consumer.position(each.getKey())));
            });
            led.forEach((name, partition) -> {
                List<Long> offsets = Objects.requireNonNull(read.get(name));
                results.put(Stage.number(name.topic()), "read " + offsets);
                // The assertions are the same code on both backends, and take long on Kafka.
                if (!stage.isKafka) {
                    checkAssertions(stage, partition, commits.get(name), offsets.size());
                }
            });
            if (step.kind() == Step.Kind.CONSUME) {
                consumer.commitSync();
            } else {
                consumer.commitSync(led.keySet().stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> new OffsetAndMetadata(consumer.position(name)))));
            }
        }
        return results;
    }

    /** A consumer outside the log has yet to reset its position. */
    private static boolean isAtEnd(PartitionState partition, long position) {
        return position >= partition.lastStableOffset().orElseThrow()
                && position >= partition.logStartOffset().orElseThrow()
                && position
                        <= partition
                                .logEndOffset(partition.leader().orElseThrow())
                                .orElseThrow();
    }

    private static void checkAssertions(
            Stage stage, PartitionState partition, @Nullable OffsetAndMetadata commit, int records) {
        String topic = partition.topic();
        boolean isHeldBack = !partition.lastStableOffset().equals(partition.highWatermark());
        var transaction = stage.cluster.transaction(topic);
        if (transaction.snapshot().state().equals("Ongoing")) {
            TidemarkAssertions.assertThat(transaction).isNotHanging();
        } else if (isHeldBack) {
            // A marker that is not committed yet holds the consumer back too.
            if (partition
                    .highWatermark()
                    .equals(partition.logEndOffset(partition.leader().orElseThrow()))) {
                TidemarkAssertions.assertThat(transaction).isHanging();
            }
        } else if (partition
                .highWatermark()
                .equals(partition.logEndOffset(partition.leader().orElseThrow()))) {
            TidemarkAssertions.assertThat(transaction).isNotHanging();
        }
        if (commit == null) {
            return;
        }
        var group = TidemarkAssertions.assertThat(stage.cluster.group(Stage.GROUP));
        group.hasCommitted(topic, 0, commit.offset());
        if (records > 0) {
            assertThat(catchThrowable(group::hasNoLag))
                    .as("hasNoLag with records in %s", topic)
                    .isInstanceOf(AssertionError.class);
        }
        // The lag is unknown while a partition of the group has no leader, and includes the records above the last
        // stable offset.
        boolean isKnown = stage.cluster.group(Stage.GROUP).snapshot().committed().keySet().stream()
                .allMatch(name ->
                        stage.partitions.get(Stage.number(name)).leader().isPresent());
        if (isKnown
                && !isHeldBack
                && partition
                        .highWatermark()
                        .equals(partition.logEndOffset(partition.leader().orElseThrow()))) {
            group.hasLag(topic, 0, records);
        }
    }
}
