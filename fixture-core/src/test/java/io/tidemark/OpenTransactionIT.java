package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.errors.ClusterException;
import io.tidemark.requests.RequestObserver;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A test writes more records to an open transaction and resumes it, like the sink of a stream processor. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenTransactionIT {
    private Cluster cluster;

    @BeforeAll
    void startCluster() {
        cluster = Cluster.builder().brokers(2).start();
    }

    @AfterAll
    void closeCluster() {
        cluster.close();
    }

    private PartitionHandle partition() {
        return cluster.partition(cluster.createTopic(topic -> {}), 0);
    }

    private static List<String> committed(PartitionHandle partition) {
        return partition.readCommittedRecords().stream()
                .map(ReplicaRecord::valueText)
                .toList();
    }

    @Test
    void moreIsWrittenToTheSamePartitionAndToOthers() {
        PartitionHandle orders = partition();
        PartitionHandle refunds = partition();
        OpenTransaction open = cluster.transactions().open("writes-again", orders, "one", "two");

        assertThat(open.write("three")).isEqualTo(2);
        assertThat(open.write(refunds, "four", "five")).isZero();
        assertThat(open.write(refunds, "six")).isEqualTo(2);
        assertThat(committed(orders)).isEmpty();
        open.commit();

        assertThat(orders).eventually().hasLastStableOffset(4);
        assertThat(refunds).eventually().hasLastStableOffset(4);
        assertThat(committed(orders)).containsExactly("one", "two", "three");
        assertThat(committed(refunds)).containsExactly("four", "five", "six");
        assertThatThrownBy(() -> open.write("late")).isInstanceOf(ClusterException.class);
    }

    @Test
    void whatAnApplicationLeftOpenIsResumedByProducerIdAndEpoch() throws Exception {
        PartitionHandle orders = partition();
        Producer<String, String> sink =
                cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "sink"));
        sink.initTransactions();
        sink.beginTransaction();
        sink.send(new ProducerRecord<>(orders.topic(), 0, null, "written before"))
                .get();
        TransactionSnapshot left = cluster.transaction("sink").snapshot();

        OpenTransaction resumed = cluster.transactions().resume("sink", left.producerId(), left.producerEpoch());
        assertThat(resumed.firstOffset()).isZero();
        assertThat(resumed.producerEpoch()).isEqualTo(left.producerEpoch());
        assertThat(resumed.write("written after")).isEqualTo(1);
        resumed.commit();

        assertThat(orders).eventually().hasLastStableOffset(3);
        assertThat(committed(orders)).containsExactly("written before", "written after");
    }

    @Test
    void recordsHaveKeysOnlyInACompactedTopic() {
        PartitionHandle table =
                cluster.partition(cluster.createTopic(topic -> topic.config("cleanup.policy", "compact,delete")), 0);
        PartitionHandle plain = partition();
        OpenTransaction open = cluster.transactions().open("compacted", table, "a", "a");
        open.write("a");
        open.write(plain, "a");
        cluster.transactions().orphan(table, "a");

        assertThat(table.committedRecords())
                .extracting(ReplicaRecord::keyText)
                .hasSize(4)
                .doesNotHaveDuplicates();
        assertThat(plain.committedRecords().get(0).key()).isNull();
    }

    @Test
    void aConsumerGetsNoPositionWhileATransactionHoldsItsOffset() {
        PartitionHandle orders = partition();
        cluster.transactions().open("shop", orders, "one", "two").commit();
        OpenTransaction hung =
                cluster.transactions().open("holds-offset", partition(), "bill").sendOffset("billing", orders, 1);
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("group.id", "billing"));
        TopicPartition read = new TopicPartition(orders.topic(), 0);
        consumer.assign(List.of(read));
        AtomicBoolean isRefused = new AtomicBoolean();
        RequestObserver answers = cluster.requests().on(ApiKey.OFFSET_FETCH).observe(message -> {
            if (message.body() instanceof OffsetFetchResponse answer
                    && answer.groups().get(0).topics().stream()
                            .anyMatch(topic ->
                                    topic.partitions().get(0).errorCode() == ErrorCode.UNSTABLE_OFFSET_COMMIT.code())) {
                isRefused.set(true);
            }
        });
        try (answers) {
            while (!isRefused.get()) {
                assertThat(consumer.poll(Duration.ofMillis(20)).count()).isZero();
            }
        }

        hung.commit();
        assertThat(consumer.position(read)).isEqualTo(1);
        assertThatThrownBy(() -> hung.sendOffset("billing", orders, 2)).isInstanceOf(ClusterException.class);

        cluster.transactions()
                .open("holds-offset", partition(), "bill")
                .sendOffset("billing", orders, 2)
                .abort();
        assertThat(cluster.group("billing")).hasCommitted(orders.topic(), 0, 1);
    }

    @Test
    void anOlderReleaseWithCompactionAsItsDefaultTakesRecordsAndOffsets() {
        try (Cluster older = Cluster.builder()
                .config("tidemark.kafka.release", "3.9")
                .config("log.cleanup.policy", "compact")
                .topic("table", topic -> {})
                .start()) {
            PartitionHandle table = older.partition("table", 0);
            older.transactions()
                    .open("shop", table, "a")
                    .sendOffset("billing", table, 1)
                    .commit();
            assertThat(older.group("billing")).hasCommitted("table", 0, 1);
        }
    }

    @Test
    void anotherEpochIsNotResumedAndTheMessageSaysWhatThereIs() {
        OpenTransaction open = cluster.transactions().open("other-epoch", partition(), "one");

        assertThatThrownBy(
                        () -> cluster.transactions().resume("other-epoch", open.producerId(), open.producerEpoch() + 1))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no open transaction of producer id [" + open.producerId() + "] and epoch ["
                        + (open.producerEpoch() + 1) + "]")
                .hasMessageContaining("Ongoing on broker");
        open.abort();
    }
}
