package io.tidemark.internal.observe.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.evidence.Evidence;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LongTimelineIT {
    @Test
    void manyCommitsDisplaceOnlyOutdatedCommits() {
        try (Cluster cluster =
                Cluster.builder().topic("orders", topic -> topic.partitions(50)).start()) {
            cluster.broker(1).kill();
            cluster.heal();
            commit(cluster, "early", 1);
            List<TimelineEvent> before = cluster.timeline();

            commit(cluster, "busy", 500);

            List<TimelineEvent> after = cluster.timeline();
            assertThat(before).anyMatch(event -> event.kind() == Kind.FAULT);
            assertThat(after)
                    .hasSizeLessThan(5_010)
                    .startsWith(before.get(0))
                    .containsAll(before)
                    .anyMatch(event -> event.text().equals("committed 500 of orders-0"));
            long kept =
                    after.stream().filter(event -> event.kind() == Kind.OFFSET).count();
            assertThat(Evidence.of(cluster, "test", null).findings())
                    .contains(
                            "Broker 1 was killed.",
                            "The timeline was cut, and lacks older events: " + (501 * 50 - kept) + " OFFSET");
        }
    }

    private static void commit(Cluster cluster, String group, int times) {
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("group.id", group));
        for (int i = 1; i <= times; i++) {
            OffsetAndMetadata offset = new OffsetAndMetadata(i);
            consumer.commitSync(IntStream.range(0, 50)
                    .boxed()
                    .collect(Collectors.toMap(number -> new TopicPartition("orders", number), number -> offset)));
        }
    }
}
