package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.assertions.TidemarkAssertions;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Tests {@link KillEverywhere}. */
class KillEverywhereIT {
    @Test
    void namesTheKillAfterWhichAnOrderIsLost() {
        InnerRun run = InnerRun.of(Bills.class);

        run.ended(3, 1, 0);
        run.failedAt("[3] killed after OFFSET_COMMIT 1", "killed after OFFSET_COMMIT 1: lost order-0 in bills");
    }

    @KafkaCluster(
            shared = true,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    static class Bills {
        @KillEverywhere(client = "billing", sameRecords = "bills", timeLimitSeconds = 600)
        void ordersAreBilled(Cluster cluster, Producer<String, String> orders, TestedApplication application)
                throws Exception {
            orders.send(new ProducerRecord<>("orders", "order-0")).get();
            application.start(servers -> new Billing(servers, true));
            cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofSeconds(60));
        }
    }

    @Test
    @Tag("slow")
    void failureBeginsWithTheKillAndDoesNotAdviseToCommitBeforeIt() {
        Throwable failure = InnerRun.of(BilledTwice.class).failure();

        assertThat(failure).hasMessageStartingWith("killed after PRODUCE 1").hasMessageContaining("high watermark");
        assertThat(failure.getSuppressed())
                .noneMatch(evidence -> evidence.toString().contains("before closing"));
    }

    @KafkaCluster(
            shared = true,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    static class BilledTwice {
        @KillEverywhere(client = "billing")
        void orderIsBilledOnce(Cluster cluster, Producer<String, String> orders, TestedApplication application)
                throws Exception {
            orders.send(new ProducerRecord<>("orders", "order-0")).get();
            application.start(servers -> new Billing(servers, false));
            TidemarkAssertions.assertThat(cluster.partition("bills", 0))
                    .eventually()
                    .hasHighWatermark(1);
        }
    }

    @Test
    void reportsKillsBeyondTheTimeLimit() {
        InnerRun run = InnerRun.of(Hurried.class);

        run.failedAt("[3] nothing shown", "No fault was injected");
        assertThat(run.skipped()).singleElement().asString().contains("The time limit of 0 s", "after PRODUCE 1");
    }

    static class Hurried {
        @KillEverywhere(timeLimitSeconds = 0)
        void writes(TestedApplication application) {
            application.start(Hurried::writeOne);
        }

        private static AutoCloseable writeOne(String servers) throws ExecutionException, InterruptedException {
            Producer<String, String> producer = producer(servers);
            producer.send(new ProducerRecord<>("bills", "order-0")).get();
            return producer;
        }
    }

    @Test
    void failsIfTheTimeLimitLeavesOutSomeKills() {
        InnerRun.of(SlowAfterTheFirstRun.class).failedAt("[4] nothing shown", "has left 1 of 2 faults untried");
    }

    static class SlowAfterTheFirstRun {
        @KillEverywhere(timeLimitSeconds = 3)
        void writes(TestedApplication application, TestInfo run) {
            application.start(Hurried::writeOne);
            if (!run.getDisplayName().contains("without a kill")) {
                await("the end of the time limit")
                        .pollDelay(Duration.ofSeconds(3))
                        .until(() -> true);
            }
        }
    }

    @Test
    void refusesTestThatCannotRestartItsApplication() {
        InnerRun.of(Unstarted.class).failedAt("[1] without a kill", "no parameter of type");
    }

    static class Unstarted {
        @KillEverywhere
        void startsItsApplicationItself(Cluster cluster) {
            assertThat(cluster.topics()).isEmpty();
        }
    }

    @Test
    void runsOnceMoreWithTestAnnotation() {
        InnerRun.of(Both.class).passed(4);
    }

    static class Both {
        @KillEverywhere(timeLimitSeconds = 600)
        @Test
        void writes(TestedApplication application) {
            application.start(Hurried::writeOne);
        }
    }

    @Test
    void startsApplicationOnceInPlainTest() {
        InnerRun.of(Plain.class).passed(1);
    }

    static class Plain {
        @Test
        @KafkaCluster
        void writes(Cluster cluster, TestedApplication application) {
            application.start(Hurried::writeOne);

            assertThat(cluster.topic("bills").committedRecords()).hasSize(1);
        }
    }

    private static Producer<String, String> producer(String servers) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "client.id", "billing", "enable.idempotence", "false"),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Bills orders, and commits their offsets before or after that. */
    private static final class Billing implements AutoCloseable {
        private final String servers;
        private final Thread thread = new Thread(this::run, "billing");
        private final boolean commitsFirst;
        private volatile boolean isClosed;

        Billing(String servers, boolean commitsFirst) {
            this.commitsFirst = commitsFirst;
            this.servers = servers;
            thread.start();
        }

        private void run() {
            Map<String, Object> config = Map.of(
                    "bootstrap.servers", servers,
                    "client.id", "billing",
                    "group.id", "billing",
                    "enable.auto.commit", "false",
                    "auto.offset.reset", "earliest");
            try (Producer<String, String> bills = producer(servers);
                    KafkaConsumer<String, String> orders =
                            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                orders.subscribe(List.of("orders"));
                while (!isClosed) {
                    ConsumerRecords<String, String> polled = orders.poll(Duration.ofMillis(50));
                    if (commitsFirst && !polled.isEmpty()) {
                        orders.commitSync();
                    }
                    for (ConsumerRecord<String, String> order : polled) {
                        bills.send(new ProducerRecord<>("bills", order.value()));
                    }
                    if (!commitsFirst && !polled.isEmpty()) {
                        bills.flush();
                        orders.commitSync();
                    }
                }
            } catch (KafkaException e) {
                // The application was killed.
            }
        }

        @Override
        public void close() throws InterruptedException {
            isClosed = true;
            thread.join();
        }
    }
}
