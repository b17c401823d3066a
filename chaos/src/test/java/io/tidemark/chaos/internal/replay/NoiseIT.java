package io.tidemark.chaos.internal.replay;

import static io.tidemark.chaos.internal.replay.SagaService.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Replays an application with one fault, beside a lease, a record that circles, or a repeat of its input. */
@Isolated
@Tag("long")
@Timeout(600)
class NoiseIT {
    private static final String FAULT = "tidemark.replay.fault";
    private static final String CRASH = "crash before offset commit";
    private static final Duration LONG = Duration.ofSeconds(60);

    private boolean hasLease;
    private String constraint = "";

    private interface Body {
        void run(Producer<String, String> producer, Connection db, Cluster cluster);
    }

    @AfterEach
    void tryAllFaults() {
        System.clearProperty(FAULT);
    }

    @Test
    void harmIsFoundBesideALease() throws Exception {
        hasLease = true;

        List<BurstResult> bursts = replay(CRASH, (producer, db, cluster) -> send(producer, db, 1, "order"));

        assertThat(bursts).hasSize(1);
        assertThat(harmIn(bursts.get(0))).containsExactly(entry("note", Guarantee.CHANGED));
        assertThat(bursts.get(0).toString()).contains("without input", "ignoring=lease ");
    }

    @Test
    void harmIsFoundBesideARecordThatCirclesForEver() throws Exception {
        List<BurstResult> bursts = replay(CRASH, (producer, db, cluster) -> send(producer, db, 1, "answer", "order"));

        assertThat(bursts).hasSize(1);
        assertThat(harmIn(bursts.get(0))).containsExactly(entry("note", Guarantee.CHANGED));
        assertThat(bursts.get(0).toString()).contains("keeps changing without input", "ignoring=later ");
    }

    @Test
    void burstThatWaitsForALaterRecordIsJoinedWithIt() throws Exception {
        List<BurstResult> bursts = replay(CRASH, (producer, db, cluster) -> {
            send(producer, db, 0, "answer");
            cluster.group("clerk").awaitCommitted("later", 0, 2, LONG);
            send(producer, db, 2, "question");
        });

        assertThat(bursts).map(BurstResult::input).containsExactly("2 records to notes");
        assertThat(harmIn(bursts.get(0))).containsExactly(entry("note", Guarantee.CHANGED));
    }

    @Test
    void lossThatARepeatHidesShowsWithoutIt() throws Exception {
        constraint = "unique";

        List<BurstResult> bursts =
                replay("an error of", (producer, db, cluster) -> send(producer, db, 1, "order", "order"));

        assertThat(bursts)
                .map(BurstResult::input)
                .containsExactly("2 records to notes", "1 record to notes without repeats");
        assertThat(harmIn(bursts.get(0))).isEmpty();
        assertThat(harmIn(bursts.get(1))).containsExactly(entry("note", Guarantee.LOST));
    }

    private static Map<String, Guarantee> harmIn(BurstResult burst) {
        Map<String, Guarantee> harm = new TreeMap<>();
        burst.guarantees()
                .findings()
                .keySet()
                .forEach(place -> harm.put(place.name(), burst.guarantees().of(place)));
        harm.values().removeIf(one -> one == Guarantee.NOT_SEEN || one == Guarantee.EXACTLY_ONCE);
        return harm;
    }

    private static void send(Producer<String, String> producer, Connection db, int rows, String... notes) {
        List.of(notes).forEach(note -> producer.send(new ProducerRecord<>("notes", note)));
        producer.flush();
        await(rows + " rows")
                .atMost(LONG)
                .until(() -> sql(db, "select id from note").size() == rows);
    }

    private List<BurstResult> replay(String fault, Body body) throws Exception {
        System.setProperty(FAULT, fault);
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";USER=shop;PASSWORD=shop";
        Cluster.Builder builder = Cluster.builder().brokers(1);
        List.of("notes", "later").forEach(name -> builder.topic(name, topic -> topic.partitions(1)));
        try (Cluster cluster = builder.start();
                Connection db = DriverManager.getConnection(url);
                TestRecording recording = new TestReplays()
                        .record(new ReplayRequest(
                                "clerk",
                                this,
                                List.of(cluster),
                                Optional.empty(),
                                Map.of(),
                                List.of(),
                                Duration.ofSeconds(18)));
                TestedApplication application = TestedApplication.on(cluster)) {
            sql(db, "create table note(id identity primary key, text varchar " + constraint + ")");
            sql(db, "create table lease(id int primary key, seen timestamp) as values (1, localtimestamp)");
            application.startPipeline(
                    instance -> Pipeline.of(() -> new Clerk(instance.bootstrapServers(), instance.jdbcUrl("db", url))));
            cluster.group("clerk").awaitReading("notes", LONG);
            body.run(cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "60000")), db, cluster);
            return recording.result().bursts();
        }
    }

    /** Inserts each note, and takes any error for a repeat. It puts an answer off until the question has come. */
    private final class Clerk implements AutoCloseable {
        private static final Duration TURN = Duration.ofMillis(300);

        private final Thread thread;
        private volatile boolean isClosed;

        Clerk(String servers, String url) {
            this.thread = new Thread(() -> run(servers, url), "clerk");
            thread.start();
        }

        private void run(String servers, String url) {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    servers,
                    "group.id",
                    "clerk",
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    false);
            try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
                    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                consumer.subscribe(List.of("notes", "later"));
                while (!isClosed) {
                    var notes = consumer.poll(TURN);
                    notes.forEach(note -> file(note, url, producer));
                    if (!notes.isEmpty()) {
                        consumer.commitSync();
                    }
                    if (hasLease) {
                        attempt(url, "update lease set seen = localtimestamp");
                    }
                }
            }
        }

        private static void file(ConsumerRecord<String, String> note, String url, Producer<String, String> producer) {
            if (note.value().equals("answer")
                    && attempt(url, "select id from note where text = 'question'")
                            .isEmpty()) {
                LockSupport.parkNanos(TURN.toNanos());
                producer.send(new ProducerRecord<>("later", note.value()));
                producer.flush();
            } else {
                attempt(url, "insert into note(text) values (?)", note.value());
            }
        }

        private static List<String> attempt(String url, String statement, String... values) {
            try (Connection db = DriverManager.getConnection(url)) {
                return sql(db, statement, values);
            } catch (SQLException e) {
                return List.of();
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            thread.join();
        }
    }
}
