package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.clients.ShareConsumers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member joins a group of unmodified consumers, and leaves it. */
@Timeout(120)
class AddedMemberIT extends ThreeBrokers {
    @ParameterizedTest
    @ValueSource(strings = {"RangeAssignor", "StickyAssignor", "CooperativeStickyAssignor", "consumer"})
    void takesAPartitionAndGivesItBack(String assignor) {
        String topic = cluster.createTopic(spec -> spec.partitions(2));
        try (Consumer<String, String> consumer = subscribe(topic, assignor);
                Chaos chaos = Chaos.on(cluster)) {
            pollUntil(consumer, "both partitions", () -> consumer.assignment().size() == 2);

            AddedMember member = chaos.group(topic).addMember();
            var taken = CompletableFuture.supplyAsync(() -> member.awaitPartitions(SOON), Thread::startVirtualThread);
            pollUntil(consumer, "the end of the rebalance", taken::isDone);
            assertThat(taken.join()).hasSize(1);

            member.leave();
            assertThat(cluster.group(topic)).hasMembers(1);
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().endsWith("member-" + topic));
            pollUntil(
                    consumer,
                    "both partitions again",
                    () -> consumer.assignment().size() == 2);
        }
    }

    @Test
    void leavesTheAssignmentToAMemberOfTheApplication() {
        String topic = cluster.createTopic(spec -> spec.partitions(2));
        try (Chaos chaos = Chaos.on(cluster)) {
            AddedMember member;
            try (Consumer<String, String> first = subscribe(topic, "RangeAssignor")) {
                pollUntil(first, "both partitions", () -> first.assignment().size() == 2);
                member = chaos.group(topic).addMember();
            }
            assertThat(member.awaitPartitions(SOON)).as("alone, as the leader").isEmpty();

            try (Consumer<String, String> second = subscribe(topic, "RangeAssignor")) {
                pollUntil(second, "a partition each", () -> second.assignment().size() == 1);
            }
            cluster.heal();
            assertThat(cluster.group(topic)).hasMembers(0);
            assertThatThrownBy(chaos.group(topic)::addMember).hasMessageContaining("has no member");
        }
    }

    @Test
    void joinsAndLeavesAShareGroup() {
        String topic = cluster.createTopic(spec -> spec.partitions(2));
        try (ShareConsumer<?, ?> worker = (ShareConsumer<?, ?>) ShareConsumers.create(
                        cluster.clients(), String.class, String.class, Map.of("group.id", topic));
                Chaos chaos = Chaos.on(cluster)) {
            worker.subscribe(List.of(topic));
            await("both partitions").atMost(SOON).until(() -> {
                worker.poll(Duration.ofMillis(10));
                return cluster.group(topic)
                        .snapshotIfPresent()
                        .filter(group -> group.assigned().size() == 2)
                        .isPresent();
            });

            chaos.group(topic).addAndRemoveMember();

            assertThat(chaos.declared().getFirst().triggerCount()).isOne();
            assertThat(cluster.group(topic)).hasMembers(1);
        }
    }

    @Test
    void isNotTriggeredIfNoOtherMemberNoticesIt() {
        String topic = topic();
        try (Consumer<String, String> consumer = subscribe(topic, "consumer");
                Chaos chaos = Chaos.on(cluster)) {
            pollUntil(consumer, "the partition", () -> consumer.assignment().size() == 1);

            chaos.group(topic).addAndRemoveMember();

            assertThat(chaos.declared().getFirst().toString()).contains("never triggered", "moved no partition");
            chaos.maybe();
        }
    }

    /** The group has the name of the topic. */
    private Consumer<String, String> subscribe(String topic, String assignor) {
        Map<String, String> config = new HashMap<>(Map.of("group.id", topic, "group.protocol", "consumer"));
        if (!assignor.equals("consumer")) {
            config.put("group.protocol", "classic");
            config.put("heartbeat.interval.ms", "100");
            config.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer." + assignor);
        }
        Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class, config);
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static void pollUntil(Consumer<?, ?> consumer, String what, BooleanSupplier condition) {
        await(what).atMost(SOON).pollInterval(Duration.ofMillis(10)).until(() -> {
            consumer.poll(Duration.ofMillis(10));
            return condition.getAsBoolean();
        });
    }
}
