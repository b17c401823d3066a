package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.WithoutHabits;
import io.tidemark.settings.Habit;
import io.tidemark.state.OrphanTransaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * A hanging transaction blocks all {@code read_committed} consumers of a partition. No coordinator knows it, so no
 * timeout ends it; bugs in old brokers caused such transactions (KIP-664). The test finds the transaction and aborts
 * it, as an operator does with {@code kafka-transactions}.
 */
@KafkaCluster(brokers = 3, topics = @Topic(name = "payments"))
@WithoutHabits(Habit.OFFSET_GAPS)
class HungTransactionIsResolvedIT {
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 0);

    @Test
    void readersGoOnWhenItIsAborted(
            Cluster cluster,
            Chaos chaos,
            Admin admin,
            Producer<String, String> producer,
            @ClientConfig("isolation.level=read_committed") Consumer<String, String> reader)
            throws Exception {
        Story story = new Story("A hanging transaction is found and aborted");
        PartitionHandle payments = cluster.partition("payments", 0);
        OrphanTransaction hung = chaos.orphanTransaction(payments, "half of a payment");
        producer.send(new ProducerRecord<>("payments", "payment-1")).get();
        story.tell("A transaction hangs; a payment follows it.", payments);

        // The effect: both records are replicated, but read_committed consumers see neither.
        assertThat(payments).eventually().hasHighWatermark(2);
        assertThat(payments).hasLastStableOffset(hung.firstOffset());
        reader.assign(List.of(PAYMENTS));
        reader.seekToBeginning(List.of(PAYMENTS));
        assertThat(reader.poll(Duration.ofMillis(200)).count()).isZero();
        assertThat(cluster.topic("payments")).readCommitted().hasValues();
        cluster.clock().advance(Duration.ofDays(1));
        assertThat(payments).hasLastStableOffset(hung.firstOffset());
        story.tell("read_committed consumers see neither record, even a day later: no timeout ends the transaction.");

        // Find it: with an assertion that any test can use, and with the Admin client, as an operator does.
        assertThat(payments).hasOrphanTransactions(1);
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> assertThat(payments).hasNoOpenTransactions())
                .withMessageContaining("producer " + hung.producerId());
        assertThat(admin.listTransactions().all().get(30, TimeUnit.SECONDS)).isEmpty();
        ProducerState found = admin
                .describeProducers(List.of(PAYMENTS))
                .partitionResult(PAYMENTS)
                .get(30, TimeUnit.SECONDS)
                .activeProducers()
                .stream()
                .filter(each -> each.currentTransactionStartOffset().isPresent())
                .findFirst()
                .orElseThrow();
        assertThat(found.producerId()).isEqualTo(hung.producerId());
        story.tell("No coordinator lists it, but the partition reports that producer " + found.producerId()
                + " has an open transaction since offset "
                + found.currentTransactionStartOffset().getAsLong() + ".");

        // Abort it: this writes the marker that no coordinator sends.
        admin.abortTransaction(new AbortTransactionSpec(
                        PAYMENTS,
                        found.producerId(),
                        (short) found.producerEpoch(),
                        found.coordinatorEpoch().orElse(0)))
                .all()
                .get(30, TimeUnit.SECONDS);
        assertThat(payments)
                .eventually()
                .hasLastStableOffset(3)
                .hasNoOpenTransactions()
                .hasIdenticalReplicas();
        assertThat(readOne(reader).value()).isEqualTo("payment-1");
        assertThat(cluster.topic("payments")).readCommitted().hasValues("payment-1");
        story.tell("It is aborted, and the consumer continues.", payments).end();
    }

    private static ConsumerRecord<String, String> readOne(Consumer<String, String> consumer) {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (System.nanoTime() < deadline) {
            for (ConsumerRecord<String, String> read : consumer.poll(Duration.ofMillis(100))) {
                return read;
            }
        }
        throw new AssertionError("No record was read within 20 seconds");
    }
}
