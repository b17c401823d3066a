package io.tidemark.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.quiet.PlayedShop.LONG;
import static io.tidemark.quiet.PlayedShop.pollUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.ClusterAccount;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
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
    void misspelledTopicIsRefusedUnlessACorrectTestCouldNameIt() {
        Consumer<String, String> billing = shop.consumer("billing");
        billing.subscribe(List.of("orders", "aduit"));
        pollUntil(billing, "it has joined", () -> billing.assignment().contains(new TopicPartition("orders", 0)));

        assertThat(shop.cluster.group("billing"))
                .hasNotCommitted("orders", 0)
                .hasNotCommitted("orders", 1)
                .hasNotCommitted("orders2", 0)
                .hasNotCommitted("aduit", 0);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> assertThat(shop.cluster.group("billing")).hasNotCommitted("ordres", 0))
                .withMessageContaining("ordres-0, which does not exist. Did you mean [orders]?");
    }

    private void assertHasLag() {
        assertThatThrownBy(assertThat(shop.cluster.group("billing"))::hasNoLag)
                .hasMessageContaining("1, by partition {orders-0=1}");
    }
}
