package io.tidemark.internal.explain.causes;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.internal.explain.causes.Steps.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.evidence.Evidence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each test has a finding that is right, and a change of the evidence that contradicts it. */
@Tag("slow")
@Timeout(120)
class ContradictedFindingsIT {
    private static final AssertionError TOO_FEW = new AssertionError("expected: <2> but was: <0>");

    private final Scene scene = new Scene();

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void aConsumerCannotChangeTheRecordsThatAnAssertionHasCounted() throws Exception {
        send(scene.producer("shop"), "order-1");
        scene.readToEnd(scene.subscriber("billing-1", "auto.offset.reset=latest"));

        assertThat(findings(TOO_FEW)).contains("skipped order-1");
        assertThat(findings(catchThrowable(
                        () -> assertThat(scene.cluster().topic("orders")).hasRecords(2))))
                .doesNotContain("billing-1");
    }

    @Test
    void aConsumerIsNotBehindWhatWasCommittedForIt() throws Exception {
        var billing = scene.consumer("billing-1");
        billing.assign(List.of(Scene.ORDERS));
        Producer<String, String> shop = scene.producer("shop");
        send(shop, "order-1");
        Steps.read(billing, 1);
        billing.close();
        send(shop, "order-2");
        send(shop, "order-3");
        assertThat(findings(TOO_FEW)).contains("[billing-1] of group billing");

        scene.consumer("committer").commitSync(Map.of(Scene.ORDERS, new OffsetAndMetadata(3)));

        assertThat(findings(TOO_FEW)).doesNotContain("[billing-1] of group billing");
    }

    @Test
    void aShareConsumerHasAskedForItsRecords() throws Exception {
        Producer<String, String> shop = scene.producer("shop");
        send(shop, "order-1");
        assertThat(findings(TOO_FEW)).contains("No consumer has asked");

        Map<String, Object> config = new HashMap<>(scene.cluster().clientConfig());
        config.put("group.id", "billing");
        try (var billing = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            billing.subscribe(List.of("orders"));
            while (billing.poll(Duration.ofMillis(100)).isEmpty()) {
                send(shop, "order-2");
            }

            assertThat(findings(TOO_FEW)).doesNotContain("No consumer has asked");
        }
    }

    @Test
    void anAbortedDeadLetterWasNotSetAside() throws Exception {
        scene.start(builder -> builder.topic("orders-dlt"));
        Producer<String, String> billing = scene.producer("billing", "transactional.id=billing");
        billing.initTransactions();
        billing.beginTransaction();
        billing.send(new ProducerRecord<>("orders-dlt", "order-1")).get();
        assertThat(findings(TOO_FEW)).contains("set aside");

        billing.abortTransaction();
        Steps.await(
                "the marker", () -> scene.cluster().partition("orders-dlt", 0).lastStableOffset() == 2);

        assertThat(findings(TOO_FEW)).doesNotContain("set aside");
    }

    @Test
    void aDeadLetterHasItsRootCauseUntilItIsOnlySavedData(@TempDir Path folder) throws Exception {
        try (Scene earlier = new Scene()) {
            earlier.start(builder -> builder.topic("orders-dlt"));
            Producer<String, String> billing = earlier.producer("billing");
            ProducerRecord<String, String> letter = new ProducerRecord<>("orders-dlt", "\0\0\0{", "pen");
            String message = "Listener method " + "shop.".repeat(100) + " threw exception; no stock";
            letter.headers().add("kafka_dlt-exception-message", message.getBytes(UTF_8));
            billing.send(letter).get();
            assertThat(Evidence.of(earlier.cluster(), "test", TOO_FEW).findings())
                    .startsWith("  (int) 123=pen was set aside")
                    .contains("threw exception; no stock");

            letter = new ProducerRecord<>("orders-dlt", "ink");
            String trace = "A: failed\n\tat a\nCaused by: B: wrapper\n\tat b\nCaused by: C: no customer\n\tat c";
            letter.headers().add("kafka_dlt-exception-stacktrace", trace.getBytes(UTF_8));
            billing.send(letter).get();
            assertThat(Evidence.of(earlier.cluster(), "test", TOO_FEW).findings())
                    .contains("orders-dlt: C: no customer");
            earlier.cluster().saveTo(folder);
        }
        scene.start(builder -> builder.from(folder));

        assertThat(findings(TOO_FEW)).doesNotContain("set aside");
    }

    private String findings(Throwable failure) {
        return Evidence.of(scene.cluster(), "test", failure, scene.testTime()).findings();
    }
}
