package io.tidemark.chaos.internal.suite.effects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.suite.effects.Judgement.Finding;
import io.tidemark.chaos.internal.suite.effects.Judgement.Kind;
import io.tidemark.settings.Habit;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.SecureClassLoader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerWritesIT {
    private final Cluster cluster = Cluster.builder().topic("mail").start();
    private final JudgedHabits habits = JudgedHabits.on(cluster, Set.of(Habit.RETRIABLE_ERRORS, Habit.REBALANCES));

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void defaultProducerHasNoFindingAndMeetsOnlyTheHabitsOfProducers() {
        send(Map.of(), "a");

        assertThat(habits.end()).isEqualTo(new Judgement(Map.of(), Set.of(Habit.RETRIABLE_ERRORS)));
    }

    @ParameterizedTest
    @CsvSource({"0, with acks=0", "1, with acks=1", "all, retries writes to mail without idempotence"})
    void weakSettingIsARiskAlsoOnOneBrokerThatTheTestHasClosed(String acks, String risk) throws Exception {
        send(ofApplication(Map.of("acks", acks, "enable.idempotence", "false")), "a");
        await("the record")
                .atMost(Duration.ofMinutes(1))
                .until(() -> cluster.partition("mail", 0).highWatermark() == 1);
        cluster.close();

        Judgement judgement = habits.end();

        assertThat(judgement.of(Kind.RISK)).anyMatch(sentence -> sentence.contains(risk));
        assertThat(judgement.findings().values())
                .extracting(Finding::subject)
                .containsOnly("The producer created in " + Mailer.class.getName() + ".apply");
        assertThat(judgement.harms()).isEmpty();
        assertThat(judgement.of(Kind.GAP)).isEmpty();
    }

    @Test
    void producersOfTheFixtureAndOfTestCodeAreNoRisk() {
        send(Map.of("acks", "1", "client.id", "named: by the test"), "a");
        send(new Mailer().apply(withAddress(Map.of("acks", "1"))), "b");

        assertThat(habits.end().findings().values())
                .allMatch(finding -> finding.kind() == Kind.OF_TEST)
                .extracting(Finding::subject)
                .containsOnly(
                        "The test's producer [named: by the test]",
                        "The test's producer created in " + Mailer.class.getName() + ".apply");
    }

    @Test
    void refusedWriteThatNobodySendsAgainIsAHarmOfThisTestOnly() {
        send(Map.of("retries", "0", "enable.idempotence", "false"), "a");

        assertThat(habits.end().harms())
                .singleElement()
                .asString()
                .contains("NOT_LEADER_OR_FOLLOWER and not sent again");
        assertThat(JudgedHabits.on(cluster, Set.of()).end()).isEqualTo(new Judgement(Map.of(), Set.of()));
    }

    @Test
    void refusedWriteThatTheApplicationSendsAgainIsNoHarm() {
        send(Map.of("retries", "0", "enable.idempotence", "false"), "a", "a");

        assertThat(habits.end().harms()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a, none, 0", "order-1, mail, 0", "b, none, 1"})
    void writeToAnotherTopicIsNoRepetitionAndLeavesARiskIfItMayBeADeadLetter(String value, String origin, int harms) {
        cluster.createTopic("aside", topic -> {});
        send(Map.of("retries", "0", "enable.idempotence", "false"), "a");
        try (Producer<String, String> other = cluster.clients().producer(String.class, String.class)) {
            ProducerRecord<String, String> record = new ProducerRecord<>("aside", value);
            record.headers().add("origin", origin.getBytes(StandardCharsets.UTF_8));
            other.send(record);
        }

        Judgement judgement = habits.end();

        assertThat(judgement.harms()).hasSize(harms);
        assertThat(judgement.of(Kind.RISK)).hasSize(1 - harms).allMatch(risk -> risk.contains("went to aside"));
    }

    @ParameterizedTest
    @CsvSource({"mail for order-2 with id b7, 1", "mail for order-1 with id b7, 0"})
    void laterWriteStandsForARefusedOneOnlyIfItIsAboutTheSameInput(String later, int harms) {
        cluster.createTopic("orders", topic -> {});
        try (Producer<String, String> orders = cluster.clients().producer(String.class, String.class)) {
            orders.send(new ProducerRecord<>("orders", "order-1"));
            orders.send(new ProducerRecord<>("orders", "order-2"));
        }

        send(Map.of("retries", "0", "enable.idempotence", "false"), "mail for order-1 with id a4", later);

        assertThat(habits.end().harms()).hasSize(harms);
    }

    @Test
    void refusedWriteIsNoHarmWhileItsInputIsNotCommitted() throws Exception {
        cluster.createTopic("orders", topic -> {});
        cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-1"));
        Map<String, String> config = Map.of("client.id", "mailer", "group.id", "mailer", "enable.auto.commit", "false");
        Consumer<String, String> orders = cluster.clients().consumer(String.class, String.class, config);
        orders.subscribe(List.of("orders"));
        await("the order")
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> !orders.poll(Duration.ofMillis(50)).isEmpty());
        send(ofApplication(Map.of("retries", "0", "enable.idempotence", "false")), "a");
        cluster.close();

        Judgement judgement = habits.end();

        assertThat(judgement.harms()).isEmpty();
        assertThat(judgement.of(Kind.RISK)).singleElement().asString().contains("did not retry it");
    }

    private void send(Map<String, String> config, String... values) {
        send(cluster.clients().producer(String.class, String.class, config), values);
    }

    private static void send(Producer<String, String> producer, String... values) {
        try (producer) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("mail", value));
                producer.flush();
            }
        }
    }

    private Map<String, Object> withAddress(Map<String, String> config) {
        Map<String, Object> all = new HashMap<>(config);
        all.putAll(cluster.clientConfig());
        return all;
    }

    /** Lets a copy of {@link Mailer} create the producer. The copy belongs to the folder of an application's classes. */
    @SuppressWarnings("unchecked")
    private Producer<String, String> ofApplication(Map<String, String> config) throws Exception {
        byte[] bytes;
        try (InputStream in = Mailer.class.getResourceAsStream("Mailer.class")) {
            bytes = in.readAllBytes();
        }
        CodeSource folder =
                new CodeSource(URI.create("file:/shop/target/classes/").toURL(), (CodeSigner[]) null);
        Class<?> copy = new SecureClassLoader(getClass().getClassLoader()) {
            final Class<?> defined = defineClass(Mailer.class.getName(), bytes, 0, bytes.length, folder);
        }.defined;
        return ((Function<Map<String, Object>, Producer<String, String>>)
                        copy.getConstructor().newInstance())
                .apply(withAddress(config));
    }
}
