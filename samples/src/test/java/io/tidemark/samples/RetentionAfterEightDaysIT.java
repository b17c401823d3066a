package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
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
 * Kafka deletes records after seven days by default. A consumer that was away for eight days finds its offset deleted
 * and continues with newer records. A topic with unlimited retention still has all its records. The test takes about a
 * second.
 */
@KafkaCluster(topics = {@Topic(name = "clicks"), @Topic(name = "contracts", config = "retention.ms=-1")})
@WithoutHabits(Habit.OFFSET_GAPS)
class RetentionAfterEightDaysIT {
    @Test
    void whatIsOlderThanAWeekIsGone(
            Cluster cluster, Producer<String, String> producer, Consumer<String, String> consumer) throws Exception {
        Story story = new Story("Eight days in a second");
        PartitionHandle clicks = cluster.partition("clicks", 0);
        PartitionHandle contracts = cluster.partition("contracts", 0);
        for (int i = 0; i < 3; i++) {
            producer.send(new ProducerRecord<>("clicks", "click-" + i)).get();
            producer.send(new ProducerRecord<>("contracts", "contract-" + i)).get();
        }
        consumer.assign(List.of(new TopicPartition("clicks", 0)));
        assertThat(consumer.position(new TopicPartition("clicks", 0))).isZero();
        story.tell("3 clicks and 3 contracts are written; a consumer of clicks is at offset 0.");

        cluster.clock().advance(Duration.ofDays(6));
        assertThat(clicks).hasLogStartOffset(0);
        story.tell("Six days later all records are still there.");

        cluster.clock().advance(Duration.ofDays(2));
        assertThat(clicks).eventually().hasLogStartOffset(3);
        assertThat(clicks.segments(1)).eventually().hasBaseOffsets(3);
        story.tell("Two days after that the clicks and their segment files are deleted.");

        producer.send(new ProducerRecord<>("clicks", "click-3")).get();
        assertThat(firstRead(consumer)).isEqualTo("click-3");
        story.tell("The consumer's offset is out of range; it continues with a newer click.");

        assertThat(contracts).hasLogStartOffset(0);
        assertThat(cluster.topic("contracts")).hasValues("contract-0", "contract-1", "contract-2");
        story.tell("The contracts are still there.").end();
    }

    static String firstRead(Consumer<String, String> consumer) {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (System.nanoTime() < deadline) {
            for (var read : consumer.poll(Duration.ofMillis(100))) {
                return read.value();
            }
        }
        throw new AssertionError("No record was read within 20 seconds");
    }
}
