package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionTiers;
import io.tidemark.TieredStorage;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * Orders stay on the brokers' disks for a day, and in remote storage for ever. An audit reads one that is a month old,
 * also while the store is slow.
 */
@WithoutHabits(Habit.OFFSET_GAPS)
class OldOrdersAreReadBackIT {
    @Test
    // docs: tiered-cluster
    @KafkaCluster(
            config = "remote.log.storage.system.enable=true",
            topics =
                    @Topic(
                            name = "orders",
                            config = {"remote.storage.enable=true", "local.retention.ms=86400000", "retention.ms=-1"}))
    // docs: end
    void afterAMonth(Cluster cluster, Producer<String, String> producer, Consumer<String, String> audit)
            throws Exception {
        Story story = new Story("A month in a second");
        // docs: tiered-month
        PartitionTiers tiers = cluster.partition("orders", 0).tiers();
        producer.send(new ProducerRecord<>("orders", "order-1")).get();
        assertThat(tiers).eventually().hasOnlyLocal(0);

        cluster.clock().advance(Duration.ofDays(30));

        assertThat(tiers).eventually().hasOnlyRemote(0);
        assertThat(firstOrder(audit)).isEqualTo("order-1");
        // docs: end
        story.tell("The order has left the broker's disk, and the audit has read it from remote storage.")
                .end();
    }

    @Test
    @KafkaCluster(
            config = "remote.log.storage.system.enable=true",
            topics = @Topic(name = "orders", config = "remote.storage.enable=true"))
    void fromASlowStore(Cluster cluster, Chaos chaos, Producer<String, String> producer, Consumer<String, String> audit)
            throws Exception {
        long offset =
                producer.send(new ProducerRecord<>("orders", "order-1")).get().offset();
        cluster.partition("orders", 0).tiers().awaitTiered(offset);

        chaos.service(TieredStorage.class).slow(Duration.ofMillis(600));

        assertThat(firstOrder(audit)).isEqualTo("order-1");
    }

    private static String firstOrder(Consumer<String, String> audit) {
        audit.assign(List.of(new TopicPartition("orders", 0)));
        return RetentionAfterEightDaysIT.firstRead(audit);
    }
}
