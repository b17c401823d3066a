package io.tidemark.internal.explain.causes;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.evidence.Evidence;
import io.tidemark.state.SharePartitionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Share groups get the causes that consumer groups have. */
@Tag("slow")
@Timeout(120)
class ShareCausesIT {
    private final Scene scene = new Scene();
    private @Nullable ShareConsumer<String, String> member;

    @AfterEach
    void close() {
        if (member != null) {
            member.close(Duration.ZERO);
        }
        scene.close();
    }

    @Test
    void aGroupThatStartsAtTheLatestOffsetSkipsTheRecord() throws Exception {
        ShareConsumer<String, String> worker = orderAndJoin("latest");
        Steps.await(
                "the start offset",
                () -> worker.poll(Duration.ofMillis(20)).isEmpty()
                        && state().filter(state -> state.startOffset() == 1).isPresent());

        assertThat(firstFinding()).startsWith("Share group workers started at offset 1 of orders-0, and skipped book");
    }

    @Test
    void aRecordIsUnfinishedUntilItIsAccepted() throws Exception {
        ShareConsumer<String, String> worker = orderAndJoin("earliest");
        ConsumerRecord<String, String> order = next(worker);
        assertThat(firstFinding())
                .startsWith(
                        "[worker] of group workers was sent book at offset 0 of orders-0 in delivery 1, and has not acknowledged it");

        finish(worker, order, AcknowledgeType.ACCEPT);

        assertThat(firstFinding())
                .startsWith("[worker] of group workers was sent book from orders, but there is no output in bills");
    }

    @Test
    void aRejectedRecordIsGivenUp() throws Exception {
        ShareConsumer<String, String> worker = orderAndJoin("earliest");

        finish(worker, next(worker), AcknowledgeType.REJECT);

        assertThat(firstFinding())
                .startsWith("Share group workers has given up book at offset 0 of orders-0: [worker] has rejected it");
    }

    @Test
    void aReleasedRecordComesAgainUntilTheDeliveryLimit() throws Exception {
        ShareConsumer<String, String> worker = orderAndJoin("earliest");
        worker.acknowledge(next(worker), AcknowledgeType.RELEASE);
        ConsumerRecord<String, String> again = next(worker);
        assertThat(findings(new AssertionError("expected: <1> but was: <2>")))
                .contains(
                        "book at offset 0 of orders-0 was sent 2 times to share group workers: [worker] has released it");

        finish(worker, again, AcknowledgeType.RELEASE);

        assertThat(firstFinding())
                .contains("has given up book", "the delivery limit after 2 deliveries. [worker] has released it");
    }

    @Test
    void aGroupWhoseMemberHasClosedIsBehind() throws Exception {
        ShareConsumer<String, String> worker = orderAndJoin("earliest");
        finish(worker, next(worker), AcknowledgeType.ACCEPT);
        worker.close();

        Steps.send(scene.producer("kiosk"), "pen");

        assertThat(findings(new AssertionError("expected: <2> but was: <1>")))
                .startsWith("  Share group workers has not got pen at offset 1 of orders-0");
    }

    private ShareConsumer<String, String> orderAndJoin(String reset) throws Exception {
        Cluster cluster = scene.start(builder -> builder.topic("orders")
                .topic("bills")
                .config("tidemark.share.auto.offset.reset", reset)
                .config("group.share.delivery.count.limit", "2"));
        Steps.send(scene.producer("shop"), "book");
        Map<String, Object> config = new HashMap<>(cluster.clientConfig());
        config.putAll(Map.of(
                "client.id",
                "worker",
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                "20"));
        ShareConsumer<String, String> worker =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        member = worker;
        worker.subscribe(List.of("orders"));
        return worker;
    }

    private static ConsumerRecord<String, String> next(ShareConsumer<String, String> worker) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Steps.await("a record", () -> {
            worker.poll(Duration.ofMillis(20)).forEach(records::add);
            return !records.isEmpty();
        });
        return records.get(0);
    }

    private void finish(
            ShareConsumer<String, String> worker, ConsumerRecord<String, String> order, AcknowledgeType type) {
        worker.acknowledge(order, type);
        worker.commitSync();
        Steps.await(
                "the end of the delivery",
                () -> state().filter(state -> state.startOffset() == 1).isPresent());
    }

    private Optional<SharePartitionState> state() {
        GroupHandle group = scene.cluster().group("workers");
        return group.snapshotIfPresent().map(known -> group.sharePartitions().get("orders-0"));
    }

    private String firstFinding() {
        Throwable failure =
                catchThrowable(() -> assertThat(scene.cluster().topic("bills")).hasValues("book"));
        return findings(failure).lines().findFirst().orElse("").strip();
    }

    private String findings(Throwable failure) {
        return Evidence.of(scene.cluster(), "test", failure, scene.testTime()).findings();
    }
}
