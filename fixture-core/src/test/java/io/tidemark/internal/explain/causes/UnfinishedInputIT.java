package io.tidemark.internal.explain.causes;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.evidence.Evidence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The findings about input that an application has received and has not finished. */
@Tag("slow")
@Timeout(120)
class UnfinishedInputIT {
    private static final String UNCOMMITTED = "has not committed it";

    private final Scene scene = new Scene();
    private final Cluster cluster = scene.start(builder ->
            builder.topic("orders").topic("bills").topic("orders-retry").topic("orders-later"));
    private final Producer<String, String> shop = scene.producer("shop");

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void aMissingCommitExplainsOnlyAWaitForItsGroupOnceATimerWouldBeDue() throws Exception {
        Steps.send(shop, "order-1");
        Consumer<String, String> billing = scene.subscriber("billing-1");
        Steps.read(billing, 1);
        long dueNanos = System.nanoTime() + Duration.ofMillis(6_100).toNanos();
        ThrowingCallable noLag = () -> assertThat(cluster.group("billing")).hasNoLag();
        assertThat(findingsOf(noLag)).doesNotContain(UNCOMMITTED);
        scene.producer("biller").send(new ProducerRecord<>("bills", "bill-1")).get();
        Steps.pollUntil(billing, "the default interval of commits", () -> System.nanoTime() - dueNanos > 0);

        assertThat(List.<ThrowingCallable>of(
                        noLag,
                        () -> assertThat(cluster.group("billing")).hasCommitted("orders", 0, 1),
                        () -> assertThat(cluster).isQuiet(),
                        () -> assertThat(cluster.topic("bills"))
                                .eventually(Duration.ofMillis(200))
                                .whenProcessed("orders")
                                .hasRecords(1)))
                .allSatisfy(assertion -> assertThat(findingsOf(assertion))
                        .startsWith("  [billing-1] of group billing was sent order-1 at offset 0 of orders-0, and "
                                + UNCOMMITTED));
        assertThat(findingsOf(() -> assertThat(cluster.topic("bills")).hasRecords(2)))
                .doesNotContain(UNCOMMITTED);
        assertThat(findingsWhilePolling(billing, () -> assertThat(List.of()).hasSize(1)))
                .as("a failure of another library that does not mention commits")
                .doesNotContain(UNCOMMITTED);
        assertThat(findingsWhilePolling(billing, () -> assertThat(1).as("lag").isZero()))
                .contains(UNCOMMITTED);

        billing.commitSync();
        assertThat(findingsOf(() -> assertThat(cluster.group("billing")).hasCommitted("orders", 0, 2)))
                .doesNotContain(UNCOMMITTED);
    }

    @Test
    void aRecordWaitsInARetryTopicUntilItIsCommitted(@TempDir Path folder) throws Exception {
        Steps.send(shop, "order-1");
        ProducerRecord<String, String> retry = new ProducerRecord<>("orders-later", "order-1");
        retry.headers().add("retry_topic-attempts", new byte[] {2});
        retry.headers().add("kafka_exception-message", "no stock".getBytes(UTF_8));
        scene.producer("biller").send(retry).get();
        Consumer<String, String> retrying = scene.consumer("retrying");
        retrying.subscribe(List.of("orders", "orders-later"));
        Steps.read(retrying, 2);

        Evidence evidence = evidenceOf(this::expectABill);
        assertThat(evidence.findings())
                .startsWith("  order-1 waits in the retry topic orders-later")
                .contains("after no stock");
        assertThat(Files.readString(evidence.writeTo(folder)))
                .containsSubsequence(">orders-later-0</text>", "<summary>3 healthy partitions", ">bills-0</text>");

        retrying.commitSync();
        assertThat(findingsOf(this::expectABill)).doesNotContain("retry topic");
    }

    @Test
    void withoutAHeaderARetryIsACopyThatNoConsumerHasPassed() throws Exception {
        shop.send(new ProducerRecord<>("orders-retry", "order-0")).get();
        assertThat(findingsOf(this::expectABill)).doesNotContain("retry topic");

        Steps.send(shop, "order-1");
        scene.producer("biller")
                .send(new ProducerRecord<>("orders-retry", "order-1"))
                .get();
        assertThat(findingsOf(this::expectABill))
                .startsWith("  order-1 waits in the retry topic orders-retry")
                .contains("Nobody reads that topic");

        Consumer<String, String> retrying = scene.consumer("retrying");
        retrying.subscribe(List.of("orders-retry"));
        Steps.read(retrying, 2);
        Steps.pollUntil(
                retrying,
                "a further poll",
                () -> ClusterAccount.of(cluster).positions().containsValue(2L)
                        && ClusterAccount.of(cluster).client("retrying").hasFetchedAgain());
        assertThat(findingsOf(this::expectABill)).doesNotContain("retry topic");
    }

    @Test
    void missingOutputIsPutDownToTheInputThatHasNoDeadLetter() throws Exception {
        cluster.createTopic("orders-dlt", topic -> topic.partitions(1));
        Steps.send(shop, "poison");
        Steps.send(shop, "order-1");
        Consumer<String, String> billing = scene.subscriber("billing-1");
        Steps.read(billing, 2);
        scene.producer("biller")
                .send(new ProducerRecord<>("orders-dlt", "poison"))
                .get();
        billing.commitSync();

        assertThat(findingsOf(this::expectABill))
                .startsWith("  [billing-1] of group billing was sent order-1 from orders, but there is no output in"
                        + " bills. It has committed that input");
    }

    /** Returns the findings while a consumer keeps polling, as that of an application does. */
    private String findingsWhilePolling(Consumer<String, String> consumer, ThrowingCallable assertion) {
        CompletableFuture<String> findings = CompletableFuture.supplyAsync(() -> findingsOf(assertion));
        Steps.pollUntil(consumer, "the findings", findings::isDone);
        return findings.join();
    }

    private void expectABill() {
        assertThat(cluster.topic("bills")).hasRecords(1);
    }

    private String findingsOf(ThrowingCallable assertion) {
        return evidenceOf(assertion).findings();
    }

    private Evidence evidenceOf(ThrowingCallable assertion) {
        Throwable failure = catchThrowable(assertion);
        assertThat(failure).isInstanceOf(AssertionError.class);
        return Evidence.of(cluster, "test", failure, scene.testTime());
    }
}
