package io.tidemark.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.quiet.PlayedShop.LONG;
import static io.tidemark.quiet.PlayedShop.pollUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.ClusterAccount;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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
    @CsvSource({"classic, earliest", "consumer, earliest", "classic, latest", "consumer, latest"})
    void consumerThatKeepsPollingNeedsNoCommit(String protocol, String reset) {
        shop.write("orders");
        Consumer<String, String> billing = shop.consumer(
                "billing", "group.protocol=" + protocol, "auto.offset.reset=" + reset, "fetch.max.wait.ms=500");
        billing.subscribe(List.of("orders"));
        pollUntil(billing, "it has joined", () -> !billing.assignment().isEmpty());

        var check = CompletableFuture.runAsync(assertThat(shop.cluster.group("billing"))::hasNoLag);
        pollUntil(billing, "the assertion has ended", check::isDone);
        assertThat(check).isCompleted();

        shop.write("orders");
        assertThatThrownBy(assertThat(shop.cluster.group("billing"))::hasNoLag).hasMessageContaining("orders-0=1");
    }

    @Test
    void positionOfAFormerMemberDoesNotCountForItsSuccessor() {
        shop.write("orders");
        Consumer<String, String> first = shop.receive("orders", "billing");
        var check = CompletableFuture.runAsync(
                assertThat(shop.cluster.group("billing")).eventually()::hasNoLag);
        pollUntil(first, "the assertion has ended", check::isDone);
        assertThat(check).isCompleted();
        first.close();

        shop.receive("orders", "billing");

        assertHasLag();
    }

    @Test
    void groupThatHasLeftWithoutACommitHasLag() {
        shop.write("orders");
        shop.receive("orders", "billing").close();

        assertHasLag();
    }

    @Test
    void recordsBeforeAStartAtTheEndAreNoLag() {
        shop.write("orders");
        Consumer<String, String> billing = shop.consumer("billing", "auto.offset.reset=latest");
        billing.subscribe(List.of("orders"));
        pollUntil(billing, "it fetches", () -> !ClusterAccount.of(shop.cluster)
                .seeks()
                .isEmpty());
        assertThat(shop.cluster.group("billing")).hasNoLag();

        shop.write("orders");
        assertHasLag();
    }

    @Test
    void topicThatDoesNotExistYetHasNoCommitWhateverItsName() {
        Consumer<String, String> billing = shop.consumer("billing");
        billing.subscribe(List.of("orders", "aduit"));
        pollUntil(billing, "it has joined", () -> billing.assignment().contains(new TopicPartition("orders", 0)));

        assertThat(shop.cluster.group("billing"))
                .hasNotCommitted("orders", 0)
                .hasNotCommitted("orders", 1)
                .hasNotCommitted("orders2", 0)
                .hasNotCommitted("aduit", 0)
                .hasNotCommitted("ordres", 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void recordsThatTheTestHasPolledWithAutomaticCommitsAreNoLag(String protocol) {
        shop.write("orders");
        shop.write("orders");
        Consumer<String, String> billing = ofFixture(protocol, true);
        assertThat(billing.poll(LONG)).hasSize(1);
        assertKeepsLag(1);

        assertThat(billing.poll(LONG)).hasSize(1);
        assertThat(shop.cluster.group("billing")).hasNoLag();

        billing.seek(new TopicPartition("orders", 0), 0);
        assertKeepsLag(2);
    }

    @Test
    void recordThatAnotherThreadHasPolledIsLag() throws InterruptedException {
        shop.write("orders");
        Consumer<String, String> billing = ofFixture("classic", true);
        Thread application = new Thread(() -> billing.poll(LONG));
        application.start();
        application.join();

        assertKeepsLag(1);
    }

    @Test
    void failureNamesTheLineThatIsMissing() {
        shop.write("orders");
        Consumer<String, String> billing = ofFixture("classic", false);
        assertThat(billing.poll(LONG)).hasSize(1);
        var group = assertThat(shop.cluster.group("billing")).eventually(PlayedShop.SHORT);
        assertThatThrownBy(group::hasNoLag).hasMessageContaining("call consumer.commitSync() before");

        billing.commitSync(Map.of(new TopicPartition("audit", 0), new OffsetAndMetadata(0)));
        assertThatThrownBy(group::hasNoLag).hasMessageContaining("hasLag(topic, partition, 0) for [audit-0]");
        group.hasLag("audit", 0, 0);

        billing.commitSync();
        group.hasNoLag();
    }

    private Consumer<String, String> ofFixture(String protocol, boolean commitsAutomatically) {
        Consumer<String, String> consumer = shop.cluster
                .clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "group.id",
                                "billing",
                                "group.protocol",
                                protocol,
                                "enable.auto.commit",
                                commitsAutomatically,
                                "auto.commit.interval.ms",
                                600_000,
                                "max.poll.records",
                                1));
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private void assertKeepsLag(int count) {
        assertThatThrownBy(assertThat(shop.cluster.group("billing")).eventually(PlayedShop.SHORT)::hasNoLag)
                .hasMessageContaining("{orders-0=" + count + "}");
    }

    private void assertHasLag() {
        assertThatThrownBy(assertThat(shop.cluster.group("billing"))::hasNoLag)
                .hasMessageContaining("1, by partition {orders-0=1}");
    }
}
