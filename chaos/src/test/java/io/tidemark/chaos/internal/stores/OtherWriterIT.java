package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import io.tidemark.requests.FaultKind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** It is isolated, because a replay diverts the console of the JVM. */
@Isolated
@Tag("slow")
@Timeout(120)
class OtherWriterIT {
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final AtomicInteger deliveries = new AtomicInteger();

    @Test
    void valueThatBothHaveChangedFailsATestWithoutDemands() throws Exception {
        try (Connection other = DriverManager.getConnection(url);
                Cluster cluster = Cluster.builder()
                        .brokers(1)
                        .topic("orders", topic -> topic.partitions(1))
                        .start();
                TestRecording recording = new TestReplays()
                        .record(new ReplayRequest(
                                "shop",
                                this,
                                List.of(cluster),
                                Optional.empty(),
                                Map.of(),
                                List.of(),
                                Duration.ofSeconds(60)));
                TestedApplication application = TestedApplication.on(cluster)) {
            DatabaseServer.run(
                    other,
                    "create table account(name varchar(9) primary key, balance int)",
                    "insert into account values ('shop', 0)");
            application.startPipeline(instance -> Pipeline.of(() -> start(instance, other)));
            cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "o-1"));
            cluster.group("shop").awaitCommitted("orders", 0, 1, Duration.ofSeconds(60));

            Throwable failure = catchThrowable(() -> recording.replay(EnumSet.allOf(FaultKind.class), true));

            RescueFiles.take(String.valueOf(failure));
            assertThat(failure).isInstanceOf(AssertionError.class).hasMessageContaining("the row (shop) of account");
            assertThat(DatabaseServer.column(other, "select balance from account"))
                    .containsExactly("1000");
        }
    }

    private AutoCloseable start(Pipeline.Instance instance, Connection other) {
        String routed = instance.jdbcUrl("db", url);
        Map<String, Object> config = Map.of(
                "bootstrap.servers", instance.bootstrapServers(), "group.id", "shop", "auto.offset.reset", "earliest");
        AtomicBoolean isClosed = new AtomicBoolean();
        Thread thread = new Thread(new FutureTask<>(() -> {
            try (Connection db = DriverManager.getConnection(routed);
                    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (!isClosed.get()) {
                    if (!consumer.poll(Duration.ofMillis(50)).isEmpty()) {
                        if (deliveries.incrementAndGet() == 3) {
                            DatabaseServer.run(other, "update account set balance = 1000");
                        }
                        DatabaseServer.run(db, "update account set balance = 30");
                        consumer.commitSync();
                    }
                }
                return true;
            }
        }));
        thread.start();
        return () -> {
            isClosed.set(true);
            thread.join();
        };
    }
}
