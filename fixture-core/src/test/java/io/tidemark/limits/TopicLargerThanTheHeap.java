package io.tidemark.limits;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.errors.ClusterException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Makes each assertion on records in a topic of 300 MB. It runs in a JVM with a smaller heap. */
final class TopicLargerThanTheHeap {
    static final String DONE = "all assertions have ended";

    private static final int COUNT = 15_000;
    private static final String PADDING = "x".repeat(20_000);

    private TopicLargerThanTheHeap() {}

    public static void main(String[] arguments) {
        try (Cluster cluster =
                Cluster.builder().topic("orders", topic -> topic.partitions(2)).start()) {
            try (var producer = cluster.clients().producer(String.class, String.class)) {
                for (int number = 0; number < COUNT; number++) {
                    var _ = producer.send(new ProducerRecord<>("orders", "key-" + number, value(number)));
                }
            }
            TopicAssert orders = assertThat(cluster.topic("orders"));

            orders.hasValuesOfKey("key-7", value(7))
                    .doesNotContainValues("other")
                    .hasNoDuplicateValues()
                    .hasEachKeyInOnePartition();
            orders.jsonValues().contains(value(7)).doesNotContain("{}");
            orders.records(String.class, String.class)
                    .anySatisfy(order -> assertThat(order.key()).isEqualTo("key-" + (COUNT - 1)));
            assertThatThrownBy(() -> orders.hasValues(value(7))).hasMessageContaining("and 14989 more]");
            assertThatThrownBy(() -> orders.hasValuesByKey(Map.of("key-7", List.of(value(7)))))
                    .hasMessageContaining("15000 keys");
            assertThatThrownBy(() -> orders.jsonValues().ignoringExtraFields().containsExactlyInAnyOrder("{}"))
                    .hasMessageContaining("and 14989 more");
            assertThatThrownBy(() -> orders.eventually()
                            .records(String.class, String.class)
                            .satisfy(all -> all.hasSize(COUNT)))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContainingAll("half of the heap", "sinceTestBegan()");

            orders.hasRecords(COUNT);
            cluster.requireNoHalt();
        }
        System.out.println(DONE);
    }

    private static String value(int number) {
        return "{\"id\":" + number + ",\"note\":\"" + PADDING + "\"}";
    }
}
