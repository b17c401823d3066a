package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.chaos.internal.members.IdleMember;
import io.tidemark.chaos.internal.members.Subscription;
import io.tidemark.clients.ShareConsumers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    void takesPartitionsAndGivesThemBack(String assignor) {
        String topic = cluster.createTopic(spec -> spec.partitions(2));
        try (Consumer<String, String> consumer = subscribe(topic, assignor)) {
            pollUntil(consumer, "both partitions", () -> consumer.assignment().size() == 2);
            try (IdleMember member =
                    IdleMember.join(cluster, Subscription.of(cluster, topic).orElseThrow())) {
                pollUntil(consumer, "an assignment", () -> member.assignment().isPresent());
                assertThat(member.assignment().orElseThrow()).hasSize(1);
            }
            assertThat(cluster.group(topic).snapshot().members()).hasSize(1);
            pollUntil(
                    consumer,
                    "both partitions again",
                    () -> consumer.assignment().size() == 2);
        }
    }

    @Test
    void letsAMemberOfTheApplicationLead() {
        String topic = cluster.createTopic(spec -> spec.partitions(2));
        Consumer<String, String> first = subscribe(topic, "RangeAssignor");
        pollUntil(first, "both partitions", () -> first.assignment().size() == 2);
        try (IdleMember member =
                IdleMember.join(cluster, Subscription.of(cluster, topic).orElseThrow())) {
            await("in the group").until(member::isInGroup);
            first.close();
            await("alone").until(() -> member.assignment().isPresent());
            try (Consumer<String, String> second = subscribe(topic, "RangeAssignor")) {
                pollUntil(second, "a partition each", () -> second.assignment().size() == 1);
            }
        }
    }

    @Test
    void joinsAShareGroup() {
        String topic = cluster.createTopic(spec -> spec.partitions(2));
        try (ShareConsumer<?, ?> worker = (ShareConsumer<?, ?>)
                ShareConsumers.create(cluster.clients(), String.class, String.class, Map.of("group.id", topic))) {
            worker.subscribe(List.of(topic));
            await("both partitions").until(() -> {
                worker.poll(Duration.ofMillis(10));
                return cluster.group(topic)
                        .snapshotIfPresent()
                        .filter(group -> group.assigned().size() == 2)
                        .isPresent();
            });
            try (IdleMember member =
                    IdleMember.join(cluster, Subscription.of(cluster, topic).orElseThrow())) {
                await("an assignment").until(() -> member.assignment().isPresent());
                assertThat(member.assignment().orElseThrow()).hasSize(1);
            }
            assertThat(cluster.group(topic).snapshot().members()).hasSize(1);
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
