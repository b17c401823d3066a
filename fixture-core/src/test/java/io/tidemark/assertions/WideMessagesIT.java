package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.evidence.Evidence;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that messages stay short and on their own lines, whatever a test has named or declared. */
@Timeout(120)
class WideMessagesIT {
    private static final int PARTITIONS = 80;

    private final Cluster cluster = Cluster.builder()
            .topic("orders", topic -> topic.partitions(PARTITIONS))
            .start();

    @AfterEach
    void close() {
        cluster.close();
    }

    private void commit(String groupId, long offset) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        number -> new TopicPartition("orders", number), _ -> new OffsetAndMetadata(offset)));
        cluster.clients()
                .admin()
                .alterConsumerGroupOffsets(groupId, offsets)
                .all()
                .get();
    }

    @Test
    void onlyTheFirstPartitionsWithLagAreNamed() throws Exception {
        commit("billing", 0);
        try (var producer = cluster.clients().producer(String.class, String.class)) {
            for (int number = 0; number < PARTITIONS; number++) {
                var _ = producer.send(new ProducerRecord<>("orders", number, null, "order"));
            }
        }

        assertThatThrownBy(() -> assertThat(cluster.topic("orders"))
                        .eventually(Duration.ofMillis(1))
                        .isProcessedBy("billing"))
                .hasMessageContainingAll("orders-9", "and 70 more")
                .hasMessageNotContaining("orders-79");
        assertThatThrownBy(() -> assertThat(cluster.group("billing")).hasNoLag())
                .hasMessageContainingAll("and 70 more", "and 60 more")
                .hasMessageNotContaining("orders-79");
    }

    @Test
    void aRefusedSelectorIsCut() {
        assertThat(catchThrowable(() -> cluster.metrics().sum("up{" + "x".repeat(10_000)))
                        .getMessage())
                .hasSizeLessThan(500);
    }

    @Test
    void aNameNeitherBeginsALineNorReversesOne() throws Exception {
        String groupId = "billing\u202E\nFORGED";
        commit(groupId, 0);

        Throwable failure =
                catchThrowable(() -> assertThat(cluster.group(groupId)).hasMembers(1));

        Evidence evidence = Evidence.of(cluster, groupId, failure);
        assertThat(evidence.title() + evidence.description() + evidence.findings() + evidence.lastEvents() + failure)
                .contains("billing\\u202E\\x0AFORGED")
                .doesNotContain("\nFORGED", "\u202E");
    }
}
