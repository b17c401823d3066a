package io.tidemark.quiet;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.quiet.PlayedShop.LONG;
import static io.tidemark.quiet.PlayedShop.pollUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.ClusterAccount;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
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
