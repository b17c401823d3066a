package io.tidemark.internal.observe.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.internal.observe.quiet.PlayedShop.LONG;
import static io.tidemark.internal.observe.quiet.PlayedShop.pollUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.ClusterAccount;
import io.tidemark.RunningTests;
import io.tidemark.internal.nodes.account.Account;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Assertions on a group that has never committed an offset. */
@Timeout(120)
class FirstLagIT {
    private final PlayedShop shop = new PlayedShop();

    @AfterEach
    void close() {
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void groupHasLagUntilItsFirstCommit(String protocol) {
        Consumer<String, String> billing = shop.consumer("billing", "group.protocol=" + protocol);
        billing.subscribe(List.of("orders"));
        pollUntil(billing, "it has joined", () -> !billing.assignment().isEmpty());
        assertThat(shop.cluster.group("billing")).hasNoLag();

        shop.write("orders");
        assertHasLag();
        assertThat(billing.poll(LONG)).hasSize(1);
        assertHasLag();

        billing.commitSync();
        assertThat(shop.cluster.group("billing")).hasNoLag();
    }

    @ParameterizedTest
    @CsvSource({"classic, earliest", "consumer, earliest", "classic, latest"})
    void pollingDoesNotLowerTheLag(String protocol, String reset) {
        shop.write("orders");
        Consumer<String, String> billing =
                shop.consumer("billing", "group.protocol=" + protocol, "auto.offset.reset=" + reset);
        billing.subscribe(List.of("orders"));
        pollUntil(billing, "it has asked twice for the next record", () -> {
            Account account = ClusterAccount.of(shop.cluster);
            return account.positions().entrySet().stream()
                    .anyMatch(position -> position.getValue() == 1
                            && account.client(position.getKey().clientId()).hasFetchedAgain());
        });

        assertHasLag();
        assertThat(shop.cluster.group("billing")).hasLag(1).hasLag("orders", 0, 1);
    }

    @Test
    void emptyPartitionWithoutACommitHasNoLagIfTheGroupReadsIt() {
        shop.write("orders");
        Consumer<String, String> billing = shop.consumer("billing");
        billing.subscribe(List.of("orders", "audit"));
        assertThat(billing.poll(LONG)).hasSize(1);

        var group = assertThat(shop.cluster.group("billing")).hasLag("audit", 0, 0);
        assertThatThrownBy(() -> group.hasLag("bills", 0, 0)).hasMessageContaining("it does not read that partition");
    }

    @Test
    void stoppedGroupHasWorkInEachPartitionOfItsSubscriptionButNotOfAnAssignedTopic() {
        shop.write("orders");
        Consumer<String, String> billing = shop.receive("orders", "billing");
        billing.commitSync();
        billing.close();
        shop.consumer("assigning").commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
        assertThat(shop.cluster
                        .clients()
                        .admin()
                        .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                        .all())
                .succeedsWithin(LONG);
        shop.cluster.topic("orders").awaitSettled(LONG);
        assertThat(shop.cluster
                        .clients()
                        .producer(String.class, String.class)
                        .send(new ProducerRecord<>("orders", 1, null, "2")))
                .succeedsWithin(LONG);

        assertThat(shop.cluster.group("billing")).hasLag("orders", 1, 1);
        assertThat(shop.cluster.group("assigning")).hasNoLag();
        assertThat(shop.cluster.unfinishedWork())
                .filteredOn(work -> work.startsWith("group"))
                .singleElement()
                .asString()
                .startsWith("group billing has not finished 1 record of orders-1");
    }

    @Test
    @SuppressWarnings("try")
    void groupThatHasLeftWithoutACommitKeepsOnlyItsOwnTestFromBeingQuiet() throws Exception {
        shop.write("orders");
        try (AutoCloseable test = RunningTests.of(shop.cluster).begin("first")) {
            shop.receive("orders", "billing").close();
            assertThatThrownBy(assertThat(shop.cluster)::isQuiet)
                    .hasMessageContaining("group billing has not finished 1 record");
        }
        try (AutoCloseable test = RunningTests.of(shop.cluster).begin("second")) {
            assertThat(shop.cluster).eventually().isQuiet();
        }
    }

    @Test
    void groupThatHasLeftWithoutACommitHasLag() {
        shop.write("orders");
        shop.receive("orders", "billing").close();

        assertHasLag();
    }

    @Test
    void partitionThatNeverExistsFailsTheTestAtItsEnd() {
        shop.consumer("billing").commitSync(Map.of(new TopicPartition("audit", 0), new OffsetAndMetadata(0)));
        assertThat(shop.cluster.clients().admin().deleteTopics(List.of("bills")).all())
                .succeedsWithin(LONG);
        assertThat(shop.cluster.topic("bills")).eventually().doesNotExist();
        AutoCloseable test = RunningTests.of(shop.cluster).begin("test");

        assertThat(shop.cluster.group("billing"))
                .hasNotCommitted("orders", 0)
                .hasNotCommitted("bills", 0)
                .hasNotCommitted("later", 0)
                .hasNotCommitted("orders", 1)
                .hasNotCommitted("ordres", 0);
        shop.cluster.createTopic("later", topic -> {});

        assertThatThrownBy(test::close)
                .hasMessageContainingAll(
                        "orders-1 has never existed", "ordres-0 has never existed", "Did you mean [orders]")
                .hasMessageNotContainingAny("orders-0 has", "bills-0", "later-0");
    }

    @Test
    void failureNamesTheLineThatIsMissing() {
        shop.write("orders");
        Consumer<String, String> billing = shop.consumer("billing");
        billing.subscribe(List.of("orders"));
        assertThat(billing.poll(LONG)).hasSize(1);
        var group = assertThat(shop.cluster.group("billing")).eventually(PlayedShop.SHORT);
        assertThatThrownBy(group::hasNoLag).hasMessageContaining("call consumer.commitSync() before");

        billing.commitSync(Map.of(new TopicPartition("audit", 0), new OffsetAndMetadata(0)));
        assertThatThrownBy(group::hasNoLag).hasMessageContaining("hasLag(topic, partition, 0) for [audit-0]");
        group.hasLag("audit", 0, 0);

        billing.commitSync();
        group.hasNoLag();
    }

    private void assertHasLag() {
        assertThatThrownBy(assertThat(shop.cluster.group("billing"))::hasNoLag)
                .hasMessageContaining("1, by partition {orders-0=1}");
    }
}
