package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.internal.observe.quiet.PlayedShop.LONG;
import static io.tidemark.internal.observe.quiet.PlayedShop.pollUntil;
import static io.tidemark.internal.observe.quiet.PlayedShop.reasons;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterWork;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.clients.SendBuffer;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.observe.quiet.Obstacle.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code whenProcessed} follows the record where offsets and metrics say that nothing is left to do. */
@Timeout(120)
class FollowedRecordIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<TopicPartition, OffsetAndMetadata> FIRST_RECORD = Map.of(ORDERS, new OffsetAndMetadata(1));

    @Test
    void offsetInADeletedTopicProvesNothing() throws Exception {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            Consumer<String, String> billing = shop.receive("orders", "billing");
            shop.cluster.clients().admin().deleteTopics(List.of("orders")).all().get();
            shop.cluster.createTopic("orders", topic -> {});
            billing.commitSync(FIRST_RECORD);

            assertNewOrderIsAwaited(shop, billing);
        }
    }

    @Test
    void offsetInATruncatedLogProvesNothing() {
        try (PlayedShop shop = new PlayedShop(Cluster.builder()
                .brokers(3)
                .topic("orders", topic -> topic.replicas(0, 1, 2))
                .topic("bills"))) {
            shop.cluster.broker(2).stop();
            shop.write("orders");
            Consumer<String, String> billing = shop.receive("orders", "billing");
            billing.commitSync(FIRST_RECORD);
            shop.bills().hasNoRecords();
            shop.cluster.broker(1).stop();
            shop.cluster.broker(2).restart();
            shop.cluster.leadership().electUnclean("orders", 0);

            assertNewOrderIsAwaited(shop, billing);
        }
    }

    @Test
    void fetchThatReachesAFormerLeaderLateIsNoSignOfATruncation() {
        try (PlayedShop shop = new PlayedShop(Cluster.builder()
                .brokers(3)
                .config("broker.session.timeout.ms", "600000")
                .topic("orders", topic -> topic.replicas(0, 1, 2))
                .topic("audit", topic -> topic.replicas(0, 2, 3))
                .topic("bills"))) {
            shop.write("orders");
            shop.write("orders");
            Consumer<String, String> billing = shop.consumer("billing", "client.id=billing", "max.poll.records=1");
            billing.subscribe(List.of("orders", "audit"));
            assertThat(billing.poll(LONG)).hasSize(1);
            shop.cluster.broker(1).pause();
            // This poll returns the last record that the consumer has, so it sends the next fetch.
            assertThat(billing.poll(LONG)).hasSize(1);
            shop.cluster.leadership().elect("orders", 0, 2);
            // The error for this topic makes the consumer ask for the leaders of both.
            shop.cluster.leadership().elect("audit", 0, 3);
            pollUntil(billing, "a fetch at the new leader", () -> leaderEpochOfLastFetch(shop) > 0);
            shop.cluster.broker(1).resume();
            pollUntil(billing, "the fetch at the former leader", () -> leaderEpochOfLastFetch(shop) == 0);

            shop.write("orders");
            assertThat(billing.poll(LONG)).hasSize(1);
            billing.commitSync();
            shop.bills().eventually(Duration.ofSeconds(20)).hasNoRecords();
        }
    }

    private static int leaderEpochOfLastFetch(PlayedShop shop) {
        Account account = ClusterAccount.of(shop.cluster);
        return account.client("billing")
                .newestLeaderEpoch(
                        account.now(),
                        new io.tidemark.broker.types.TopicPartition("orders", 0),
                        shop.cluster.partition("orders", 0).snapshot().topicId());
    }

    private static void assertNewOrderIsAwaited(PlayedShop shop, Consumer<String, String> billing) {
        billing.pause(List.of(ORDERS));
        shop.write("orders");
        assertThat(reasons(shop.bills())).isNotEmpty();

        billing.seek(ORDERS, 0);
        billing.resume(List.of(ORDERS));
        assertThat(billing.poll(LONG)).hasSize(1);
        assertThat(reasons(shop.bills())).isNotEmpty();

        billing.commitSync();
        shop.bills().hasNoRecords();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void removedMemberIsAwaitedUntilItPollsAgain(String protocol) {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            Consumer<String, String> slow = shop.consumer(
                    "billing",
                    "group.protocol=" + protocol,
                    "max.poll.interval.ms=1000",
                    protocol.equals("classic") ? "heartbeat.interval.ms=100" : "client.id=slow");
            slow.subscribe(List.of("orders"));
            assertThat(slow.poll(LONG)).hasSize(1);
            assertThat(shop.cluster.group("billing")).eventually(LONG).hasMembers(0);
            Consumer<String, String> other = shop.receive("orders", "billing", "group.protocol=" + protocol);
            other.commitSync();
            assertThat(reasons(shop.bills())).containsExactly(Kind.FORMER_MEMBER);

            pollUntil(slow, "both consumers are done", () -> {
                other.poll(Duration.ZERO);
                return reasons(shop.bills()).isEmpty();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void memberThatHasLeftByItselfIsNotAwaited(boolean closes) {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            Consumer<String, String> first = shop.receive("orders", "billing");
            if (closes) {
                first.close();
            } else {
                first.unsubscribe();
            }
            shop.receive("orders", "billing").commitSync();

            shop.bills().hasNoRecords();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void partsOfASplitBatchAreAwaited(boolean isIdempotent) {
        try (PlayedShop shop = new PlayedShop(
                Cluster.builder().topic("orders").topic("bills", topic -> topic.config("max.message.bytes", "3000")))) {
            shop.write("orders");
            shop.receive("orders", "billing").commitSync();
            Producer<String, byte[]> biller = shop.cluster
                    .clients()
                    .producer(
                            String.class,
                            byte[].class,
                            Map.of(
                                    "enable.idempotence", isIdempotent,
                                    "max.in.flight.requests.per.connection", 1,
                                    "linger.ms", 600_000,
                                    "delivery.timeout.ms", 700_000));
            CompletableFuture<Void> firstPart = new CompletableFuture<>();
            CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
            for (int i = 0; i < 8; i++) {
                // The callback stops the producer's thread between two parts.
                biller.send(new ProducerRecord<>("bills", 0, null, new byte[1000]), (done, error) -> {
                    firstPart.complete(null);
                    mayGoOn.join();
                });
            }
            CompletableFuture<Void> flushed = CompletableFuture.runAsync(biller::flush);
            try {
                assertThat(firstPart).succeedsWithin(LONG);
                assertThat(reasons(shop.bills())).containsExactly(Kind.HOLDS_RECORDS);
            } finally {
                mayGoOn.complete(null);
            }
            shop.bills().hasRecords(8);
            assertThat(flushed).succeedsWithin(LONG);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"read_committed", "read_uncommitted"})
    void abortedInputIsWorkOnlyForAConsumerThatGetsIt(String isolation) {
        try (PlayedShop shop = new PlayedShop()) {
            Producer<String, String> web =
                    shop.cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "web"));
            web.initTransactions();
            web.beginTransaction();
            assertThat(web.send(new ProducerRecord<>("orders", "1"))).succeedsWithin(LONG);
            web.abortTransaction();
            Consumer<String, String> billing = shop.consumer("billing", "isolation.level=" + isolation);
            billing.subscribe(List.of("orders"));
            pollUntil(
                    billing, "the end is read", () -> !billing.assignment().isEmpty() && billing.position(ORDERS) == 2);

            if (isolation.equals("read_uncommitted")) {
                assertThat(reasons(shop.bills())).containsExactly(Kind.UNFINISHED);
                billing.commitSync();
            }
            shop.bills().hasNoRecords();
        }
    }

    @Test
    void recordThatIsGivenUpAfterRollbacksIsExplained() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.cluster
                    .clients()
                    .producer(String.class, String.class, Map.of("transactional.id", "biller"))
                    .initTransactions();
            shop.write("orders");
            Consumer<String, String> billing = shop.receive("orders", "billing");
            ThrowingCallable check = shop.bills().eventually(PlayedShop.SHORT)::hasNoRecords;
            assertThatThrownBy(check)
                    .hasMessageContaining("has not finished")
                    .hasMessageNotContaining("commitRecovered");

            billing.seek(ORDERS, 0);
            assertThat(billing.poll(LONG)).hasSize(1);

            assertThatThrownBy(check)
                    .hasMessageContaining("after rollbacks")
                    .hasMessageNotContaining("commitRecovered");

            String clientId = shop.cluster
                    .group("billing")
                    .snapshot()
                    .members()
                    .getFirst()
                    .clientId();
            ClusterWork.localClients(shop.cluster)
                    .add(new SpringContext(Map.of(clientId, new LocalClients.Listener("billing", false))));
            assertThatThrownBy(check).hasMessageContaining("commitRecovered");
        }
    }

    private record SpringContext(Map<String, LocalClients.Listener> listeners) implements LocalClients.Application {
        @Override
        public List<SendBuffer> buffers() {
            return List.of();
        }

        @Override
        public List<Object> jsonMappers(boolean isKey) {
            return List.of();
        }
    }

    @Test
    void consumerThatAssignsAndSeeksIsKnownByItsCommit() {
        try (PlayedShop shop = new PlayedShop()) {
            shop.write("orders");
            Consumer<String, String> billing = shop.consumer("billing");
            billing.assign(List.of(ORDERS));
            billing.seek(ORDERS, 0);
            assertThat(billing.poll(LONG)).hasSize(1);
            assertThat(reasons(shop.bills())).contains(Kind.NO_READER);

            billing.commitSync();
            shop.bills().hasNoRecords();
        }
    }
}
