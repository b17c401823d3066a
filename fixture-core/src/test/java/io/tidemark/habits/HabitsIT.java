package io.tidemark.habits;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.ClusterHabits;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.Habit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HabitsIT extends HabitEffects {
    private ClusterHabits habits;

    @Override
    BackendType backend() {
        return BackendType.DEFAULT;
    }

    @Override
    Map<String, String> prepare(Habit habit) {
        habits = ClusterHabits.on(cluster, Set.of(habit));
        return Map.of();
    }

    @Override
    void cause(Habit habit) {
        // The habit needs none.
    }

    @AfterEach
    void endHabits() {
        habits.close();
    }

    @ParameterizedTest
    @CsvSource({"classic, none", "consumer, none", "classic, lz4"})
    void carefulClientsGetEveryCommittedRecordInOrderWithAllHabits(String protocol, String compression) {
        habits = ClusterHabits.on(cluster, Habit.parse("worst"));
        Producer<String, String> shop = clients.producer(
                String.class, String.class, Map.of("transactional.id", topic, "compression.type", compression));
        shop.initTransactions();
        for (String outcome : List.of("a", "aborted", "b")) {
            shop.beginTransaction();
            IntStream.range(0, 200).forEach(number -> shop.send(new ProducerRecord<>(topic, outcome + number)));
            shop.flush();
            if (outcome.equals("aborted")) {
                shop.abortTransaction();
            } else {
                shop.commitTransaction();
            }
        }
        Consumer<String, String> consumer = consumer(Map.of("group.protocol", protocol));

        Set<String> seen = new LinkedHashSet<>();
        while (!seen.contains("b199")) {
            consumer.poll(SOON).forEach(record -> seen.add(record.value()));
        }

        assertThat(seen)
                .containsExactlyElementsOf(Stream.of("a", "b")
                        .flatMap(outcome -> IntStream.range(0, 200).mapToObj(number -> outcome + number))
                        .toList());
    }

    @Test
    void newProducerWithSeveralBatchesUnderWayWritesThemAll() {
        habits = ClusterHabits.on(cluster, Set.of(Habit.RETRIABLE_ERRORS));
        Producer<String, String> shop = clients.producer(String.class, String.class, Map.of("batch.size", "0"));
        String[] values = IntStream.range(0, 50).mapToObj(Integer::toString).toArray(String[]::new);

        Stream.of(values).forEach(value -> shop.send(new ProducerRecord<>(topic, value)));

        assertThat(cluster.topic(topic)).eventually().hasValues(values);
    }

    @Test
    void aTopicAndAGroupThatAreCreatedAgainMeetTheHabitsAgain() throws Exception {
        habits = ClusterHabits.on(cluster, Set.of(Habit.MOVING_LEADERS, Habit.REDELIVERY));
        Admin admin = clients.admin();
        for (int test = 0; test < 2; test++) {
            cluster.createTopic("again", again -> again.replicas(0, 1, 2));
            try (Producer<String, String> shop = clients.producer(String.class, String.class);
                    Consumer<String, String> billing = clients.consumer(
                            String.class, String.class, Map.of("group.id", "again", "enable.auto.commit", "false"))) {
                shop.send(new ProducerRecord<>("again", "order")).get();
                assertThat(cluster.partition("again", 0)).hasLeader(2);
                billing.subscribe(List.of("again"));
                assertThat(billing.poll(SOON).count()).isOne();
                assertThatThrownBy(billing::commitSync).isInstanceOf(CommitFailedException.class);
            }
            admin.deleteConsumerGroups(List.of("again")).all().get();
            admin.deleteTopics(List.of("again")).all().get();
        }
    }
}
