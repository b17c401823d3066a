package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A verdict says what it has seen of share groups and of clean stops. {@code CureTextTest} has the wording. */
@Tag("slow")
@Timeout(200)
class FittingCuresIT {
    private final Cluster cluster = Cluster.builder()
            .config("tidemark.share.auto.offset.reset", "earliest")
            .topic("orders")
            .topic("bills")
            .start();
    private final ExactlyOnce test = ExactlyOnce.on(cluster)
            .from("orders")
            .group("billing")
            .records(60)
            .atLeastOnce()
            .stopAtFirstFinding();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aShareGroupThatBillsAbortedInputIsToldOfItsIsolationLevel() throws Exception {
        ExactlyOnceVerdict verdict = test.only(ClientFault.FAILED_SEND)
                .pipeline(1, FittingCuresIT::worker)
                .verdict();

        assertThat(verdict.report())
                .contains("share.isolation.level=read_committed")
                .doesNotContain("a race");
    }

    /** The verdict waits for the lost output as long as its patience. */
    @Test
    @Tag("long")
    void aRejectedRecordIsNoSendThatNobodyChecks() throws Exception {
        ExactlyOnceVerdict verdict = test.to("bills")
                .patience(Bookshop.SHORT_PATIENCE)
                .withoutAbortedInput()
                .only(ClientFault.FAILED_SEND)
                .pipeline(1, FittingCuresIT::worker)
                .verdict();

        assertThat(verdict.report()).contains("has rejected the record").doesNotContain("each send()", "In Spring");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repeatsAfterACleanStopAreReportedAndAllowed(boolean isDescribed) throws Exception {
        ExactlyOnceVerdict verdict = (isDescribed ? test.to("bills") : test)
                .withoutAbortedInput()
                .only(ClientFault.ORDERLY_STOP)
                .pipeline(1, instance -> new Application(instance, FittingCuresIT::forgetLastCommit).politely())
                .verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
        assertThat(verdict.summary())
                .containsPattern("repeated:\\s+the output of \\d+ records? came again after an orderly stop");
    }

    private static void forgetLastCommit(Application.Life life) throws Exception {
        Consumer<String, String> consumer = life.consumer(Map.of("session.timeout.ms", "60000"));
        Producer<String, String> producer = life.producer(Map.of());
        while (!life.isOver()) {
            ConsumerRecords<String, String> orders = life.poll(consumer);
            for (ConsumerRecord<String, String> order : orders) {
                Bookshop.send(producer, "bills", order);
            }
            if (!orders.isEmpty() && !life.isOver()) {
                consumer.commitSync();
            }
        }
    }

    /** It awaits each send, and rejects a record whose send has failed. */
    private static Pipeline worker(Pipeline.Instance instance) {
        Map<String, Object> config = new HashMap<>(instance.clientConfig());
        config.putAll(
                Map.of("group.id", "billing", "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", "20"));
        return new Application(instance, life -> {
                    Producer<String, String> producer = life.producer(Map.of());
                    try (var consumer =
                            new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                        consumer.subscribe(List.of("orders"));
                        while (!life.isOver()) {
                            for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofMillis(20))) {
                                try {
                                    Bookshop.send(producer, "bills", order);
                                    consumer.acknowledge(order);
                                } catch (ExecutionException e) {
                                    consumer.acknowledge(order, AcknowledgeType.REJECT);
                                }
                            }
                            consumer.commitSync();
                        }
                    }
                })
                .politely();
    }
}
