package io.tidemark.internal.explain.causes;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.evidence.Evidence;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.metrics.JmxReporter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first finding about a consumer that has fallen silent says what the brokers have seen. */
@Timeout(120)
class SilenceIT {
    private final Scene scene = new Scene();
    private Cluster cluster;
    private Consumer<String, String> billing;

    @BeforeEach
    void startAConsumerWhoseFetchWaits() {
        cluster = scene.start(builder -> builder.topic("orders").topic("bills"));
        billing = scene.subscriber("billing-1", "fetch.max.wait.ms=25000");
        Steps.pollUntil(
                billing,
                "a fetch",
                () -> !ClusterAccount.of(cluster).positions().isEmpty());
    }

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void moveOfTheBrokerComesFirst() throws Exception {
        ClusterInternals.addressFaults(cluster).move(List.of(1), fault -> {});
        Steps.send(scene.producer("shop"), "order-1");

        assertThat(firstFinding())
                .contains("[billing-1] has sent no request since broker 1 moved to another address")
                .doesNotContain("is closed");
    }

    @Test
    @Tag("long")
    void failedSendAfterAMoveIsExplained() throws Exception {
        Producer<String, String> shop = scene.producer(
                "moved-shop",
                "request.timeout.ms=5000",
                "delivery.timeout.ms=6000",
                "max.block.ms=6000",
                "metric.reporters=" + JmxReporter.class.getName());
        Steps.send(shop, "order-1");
        ClusterInternals.addressFaults(cluster).move(List.of(1), fault -> {});
        assertThat(catchThrowable(() -> Steps.send(shop, "order-2"))).isNotNull();

        assertThat(findings()).containsSubsequence("[moved-shop]", "moved to another address", "1 failed send");
    }

    @Test
    void producerThatAMoveHasCutOffIsNamedOnlyIfItHasSomethingToSend() throws Exception {
        billing.close();
        Producer<String, String> shop = scene.producer(
                "cut-off-shop", "metadata.recovery.strategy=none", "metric.reporters=" + JmxReporter.class.getName());
        Steps.send(shop, "order-1");
        ClusterInternals.addressFaults(cluster).move(List.of(1), fault -> {});
        assertThat(findings()).doesNotContain("[cut-off-shop]");

        Future<?> result = shop.send(Steps.order("order-2"));

        String silence = "  [cut-off-shop] has sent no request since broker 1 moved to another address";
        assertThat(findings()).contains(silence, "It holds records");
        Throwable timeout = catchThrowable(() -> result.get(1, TimeUnit.MILLISECONDS));
        shop.close(Duration.ZERO);
        assertThat(Evidence.of(cluster, "test", timeout, scene.testTime()).findings())
                .startsWith(silence)
                .doesNotContain("billing-1");
    }

    @Test
    void brokerThatTheConsumerDoesNotNeedIsNotBlamed() throws Exception {
        billing.pause(billing.assignment());
        cluster.addBroker().kill();
        Steps.send(scene.producer("shop"), "order-1");

        assertThat(firstFinding()).contains("[billing-1]").doesNotContain("was killed");
    }

    @Test
    void killAfterTheCloseOfAClientIsNotBlamed() throws Exception {
        Producer<String, String> shop = scene.producer("shop");
        shop.partitionsFor("bills");
        Steps.await(
                "a producer id", () -> ClusterAccount.of(cluster).client("shop").hasSent(ApiKey.INIT_PRODUCER_ID));
        shop.close();
        assertThat(cluster).eventually().hasAtMostOpenConnections("shop", 0);
        cluster.broker(1).kill();
        cluster.broker(1).restart();

        assertThat(findings()).contains("[shop] has looked up bills").doesNotContain("[shop] has sent no");
    }

    @Test
    void killOfAConnectedClientsBrokerIsNamed() throws Exception {
        cluster.broker(1).kill();
        cluster.broker(1).restart();
        Steps.send(scene.producer("shop"), "order-1");

        assertThat(findings()).contains("since broker 1 was killed");
    }

    @Test
    void pauseBeforeADeliveryIsNotBlamed() throws Exception {
        cluster.broker(1).pause();
        cluster.broker(1).resume();
        Steps.send(scene.producer("shop"), "order-1");
        Steps.await(
                "the delivery", () -> !ClusterAccount.of(cluster).deliveries().isEmpty());

        assertThat(firstFinding()).contains("[billing-1]").doesNotContain("was paused");
    }

    @Test
    void writeThatNoBrokerHasSeenMayHaveBeenSent() {
        assertThat(catchThrowable(() -> assertThat(cluster.topic("bills")).hasValues("bill-1")))
                .hasMessageContaining("by a client, as far as the brokers have seen");
    }

    @Test
    void faultThatHasSwallowedTheResponseComesFirst() throws Exception {
        RequestFault forgotten = cluster.requests().fromClient("billing-1").forgetConnections();
        Steps.send(scene.producer("shop"), "order-1");
        Steps.await("the lost response", () -> forgotten.triggerCount() > 0);

        assertThat(firstFinding())
                .containsSubsequence("A fault of the test", "swallows the FETCH request", "has not got");
    }

    @Test
    void pausedConsumerIsNotTakenForAFilter() throws Exception {
        cluster.requests().fromClient("audit").cutOff().maybe();
        billing.pause(billing.assignment());
        Steps.send(scene.producer("shop"), "order-1");
        Steps.await(
                "the delivery", () -> !ClusterAccount.of(cluster).deliveries().isEmpty());

        assertThat(firstFinding())
                .contains("nor asked for more. It may be paused")
                .doesNotContain("filter", "has sent no", "fault");
    }

    @Test
    void consumerThatHasCommittedMayFilter() throws Exception {
        Steps.send(scene.producer("shop"), "order-1");
        Steps.read(billing, 1);
        billing.commitSync();

        assertThat(firstFinding())
                .contains("It has committed that input. Possible causes are a condition that filters it")
                .doesNotContain("paused");
    }

    private String firstFinding() {
        return findings().lines().findFirst().orElse("");
    }

    private String findings() {
        Throwable failure =
                catchThrowable(() -> assertThat(cluster.topic("bills")).hasRecords(1));
        return Evidence.of(cluster, "test", failure, scene.testTime()).findings();
    }
}
