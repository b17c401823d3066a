package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.chaos.schedule.Schedule;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that controllers are notified of a crashed node. Session and quorum timeouts are ten minutes here, so that a
 * crash cannot be detected by a timeout during a test.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CrashNoticedIT {
    private static final String TEN_MINUTES_MS = "600000";

    private Cluster cluster;
    private Producer<String, String> producer;

    @BeforeAll
    void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .controllers(3)
                .config("broker.session.timeout.ms", TEN_MINUTES_MS)
                .config("controller.quorum.fetch.timeout.ms", TEN_MINUTES_MS)
                .start();
        producer = cluster.clients().producer(String.class, String.class);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private void write(String topic) throws Exception {
        producer.send(new ProducerRecord<>(topic, 0, "key", "value")).get(30, TimeUnit.SECONDS);
    }

    private static Stream<Arguments> crashes() {
        return Stream.of(
                Arguments.of("kill", (BiConsumer<Chaos, Integer>) Chaos::kill),
                Arguments.of("power loss", (BiConsumer<Chaos, Integer>) Chaos::losePower),
                Arguments.of("disk", (BiConsumer<Chaos, Integer>)
                        (chaos, id) -> chaos.disk(id).failWrites()),
                Arguments.of("kill while isolated", (BiConsumer<Chaos, Integer>)
                        (chaos, id) -> chaos.isolate(id).maybe().kill(id)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("crashes")
    void anotherBrokerLeadsWithoutWaitingForTheSession(String name, BiConsumer<Chaos, Integer> crash) throws Exception {
        String topic = cluster.createTopic(created -> created.replicas(0, 2, 3, 1));
        write(topic);
        try (Chaos chaos = Chaos.on(cluster)) {
            crash.accept(chaos, 2);

            write(topic);

            assertThat(cluster.partition(topic, 0)).eventually().hasLeader(3).hasIsr(1, 3);
            assertThat(cluster.broker(2).state()).isIn(NodeState.KILLED, NodeState.FAILED);
        }
        assertThat(cluster.partition(topic, 0)).hasIsr(1, 2, 3);
    }

    @Test
    void aBrokerIsBackRightAfterItsKill() {
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(3).restart(3).kill(3).restart(3);

            assertThat(cluster.broker(3).state()).isEqualTo(NodeState.RUNNING);
        }
    }

    @Test
    void bothOfTwoBrokersAndTheActiveControllerAreReplaced() throws Exception {
        String topic =
                cluster.createTopic(created -> created.replicas(0, 1, 2, 3).config("min.insync.replicas", "1"));
        write(topic);
        ClusterNode active = cluster.controller();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.kill(active.id()).kill(1).kill(2);

            write(topic);

            assertThat(cluster.partition(topic, 0)).eventually().hasLeader(3).hasIsr(3);
            assertThat(cluster.controller()).isNotSameAs(active);
        }
    }

    @Test
    void theBrokerOfACombinedNodeIsReplacedToo() throws Exception {
        try (Cluster combined = Cluster.builder()
                        .brokers(3)
                        .controllers(3)
                        .combined(true)
                        .config("broker.session.timeout.ms", TEN_MINUTES_MS)
                        .config("controller.quorum.fetch.timeout.ms", TEN_MINUTES_MS)
                        .start();
                Chaos chaos = Chaos.on(combined)) {
            int active = combined.controller().id();
            List<Integer> others = Stream.of(1, 2, 3).filter(id -> id != active).toList();
            String topic = combined.createTopic(created -> created.replicas(0, active, others.get(0), others.get(1)));

            chaos.kill(active);

            assertThat(combined.partition(topic, 0))
                    .eventually()
                    .hasLeader(others.get(0))
                    .hasIsr(others.get(0), others.get(1));
        }
    }

    @Test
    void withoutDeparturesAKilledBrokerLeadsUntilItsSessionEnds() {
        try (Cluster exact = Cluster.builder()
                .brokers(2)
                .config("tidemark.departures", "off")
                .config("broker.session.timeout.ms", TEN_MINUTES_MS)
                .topic("orders", topic -> topic.replicas(0, 1, 2))
                .start()) {
            exact.broker(1).kill();

            // The controller would have handled a notice of the crash before this request.
            exact.createTopic("later", topic -> topic.replicas(0, 2));

            assertThat(exact.partition("orders", 0)).hasLeaderEpoch(0).hasIsr(1, 2);
        }
    }

    @Test
    @Tag("slow")
    void aSilentKillTakesKafkasNineSecondsAlsoIfTheControllerChanges() {
        try (Cluster plain = Cluster.builder()
                        .brokers(2)
                        .controllers(3)
                        .topic("orders", topic -> topic.replicas(0, 1, 2))
                        .start();
                Chaos chaos = Chaos.on(plain)) {
            long beforeNanos = System.nanoTime();
            chaos.killSilently(1).kill(plain.controller().id());

            assertThat(plain.partition("orders", 0)).eventually().hasLeader(2);

            assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos)).isGreaterThan(Duration.ofMillis(8_500));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"config", "schedule", "heal"})
    void aSilentKillIsQuickWith(String reason) {
        Cluster.Builder builder = Cluster.builder().brokers(2).topic("orders", topic -> topic.replicas(0, 1, 2));
        try (Cluster quick = (reason.equals("config") ? builder.config("broker.session.timeout.ms", "1000") : builder)
                        .start();
                Chaos chaos = Chaos.on(quick)) {
            long beforeNanos = System.nanoTime();
            switch (reason) {
                case "schedule" ->
                    Schedule.parse("at 0 ms killSilently 1\nat 1 ms restart 1")
                            .play(quick, chaos, Duration.ofSeconds(20));
                case "heal" -> chaos.killSilently(1).heal();
                default -> chaos.killSilently(1);
            }

            assertThat(quick.partition("orders", 0)).eventually().hasLeader(2);

            assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos)).isLessThan(Duration.ofSeconds(8));
        }
    }

    @Test
    void aSilentKillIsNoticedWhenTheSessionEnds() throws Exception {
        Duration session = Duration.ofSeconds(3);
        try (Cluster patient = Cluster.builder()
                        .brokers(3)
                        .config("broker.session.timeout.ms", String.valueOf(session.toMillis()))
                        .topic("orders", topic -> topic.replicas(0, 1, 2, 3))
                        .start();
                Chaos chaos = Chaos.on(patient)) {
            long beforeNanos = System.nanoTime();
            chaos.killSilently(1);

            assertThat(patient.partition("orders", 0)).eventually().hasLeader(2);

            assertThat(Duration.ofNanos(System.nanoTime() - beforeNanos))
                    .as("the last heartbeat was 0.2 s before, or up to 2 s on a busy machine")
                    .isGreaterThan(session.dividedBy(3));
        }
    }
}
