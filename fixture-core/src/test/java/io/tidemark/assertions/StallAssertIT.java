package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import io.tidemark.internal.explain.causes.FailedAssertions;
import io.tidemark.internal.explain.causes.Symptom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the bound for stalls. A bound that must hold comes from the time that the steps have taken, so a slow machine cannot break it. */
class StallAssertIT {
    private static final Duration BOUND = Duration.ofMillis(100);
    private static final Duration MARGIN = Duration.ofMillis(50);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Cluster cluster = Cluster.builder()
            .brokers(1)
            .topic("orders", topic -> topic.partitions(2))
            .start();
    private final TopicHandle topic = cluster.topic("orders");
    private final PartitionHandle orders = topic.partition(0);
    private final GroupHandle billing = cluster.group("billing");
    private final Producer<String, String> producer =
            cluster.clients().producer(String.class, String.class, Map.of("linger.ms", "0"));
    private final Admin admin = cluster.clients().admin();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void stallCountsWhileItGoesOnAndAfterItsEnd() throws Exception {
        send(0);
        pass(BOUND);
        fails(() -> assertThat(topic).hasNoStallLongerThan(BOUND), "It is still going on");

        send(0);

        fails(() -> assertThat(orders).hasNoStallLongerThan(BOUND), "ms without a new record");
        assertThat(topic).hasNoStallLongerThan(LONG);
    }

    @Test
    void recordInAnyPartitionEndsTheStallOfATopic() throws Exception {
        Duration bound = Duration.ofSeconds(2);
        send(1);
        long startNanos = System.nanoTime();
        while (since(startNanos).compareTo(bound.plus(BOUND)) < 0) {
            send(0);
        }

        assertThat(topic).hasNoStallLongerThan(bound);
        fails(() -> assertThat(topic.partition(1)).hasNoStallLongerThan(bound), "It is still going on");
    }

    @Test
    void advancingTheClockIsNoStall() throws Exception {
        send(0);
        cluster.clock().advance(Duration.ofHours(1));
        send(0);

        assertThat(topic).hasNoStallLongerThan(LONG);
    }

    @Test
    void idleTopicIsNotMeasuredAndAnEarlierTestDoesNotCount() throws Exception {
        fails(() -> assertThat(topic).eventually(MARGIN).hasNoStallLongerThan(LONG), "not measured, as no record");
        send(0);

        try (AutoCloseable laterTest = RunningTests.of(cluster).begin("later")) {
            fails(() -> assertThat(topic).eventually(MARGIN).hasNoStallLongerThan(LONG), "not measured, as no record");
        }
    }

    @Test
    void abortedAndOpenTransactionsEndNoStall() throws Exception {
        cluster.transactions().open("a", orders, "aborted").abort();
        OpenTransaction open = cluster.transactions().open("a", orders, "open");
        fails(() -> assertThat(topic).eventually(MARGIN).hasNoStallLongerThan(LONG), "not measured, as no record");

        open.commit();

        assertThat(topic).hasNoStallLongerThan(LONG);
    }

    @Test
    void removedRecordsOfTransactionsAreNoProof() throws Exception {
        cluster.createTopic("bills", bills -> bills.config("segment.ms", "1"));
        PartitionHandle bills = cluster.partition("bills", 0);
        cluster.transactions().open("a", bills, "one").commit();
        pass(BOUND);
        long kept = cluster.transactions().open("a", bills, "two").firstOffset();
        cluster.transactions().fence("a");
        cluster.transactions().open("b", bills, "three").commit();
        admin.deleteRecords(Map.of(new TopicPartition("bills", 0), RecordsToDelete.beforeOffset(kept)))
                .all()
                .get();
        cluster.clock().advance(Duration.ofMinutes(6));
        assertThat(bills.segments(1))
                .eventually()
                .matches(files -> bills.recordsOn(1).get(0).offset() == kept);

        fails(() -> assertThat(bills).hasNoStallLongerThan(BOUND), "were compacted, deleted or lost in [bills-0]");
    }

    @Test
    void groupWithoutInputIsNotStalled() throws Exception {
        commit(0, 0);
        fails(() -> assertThat(billing).eventually(MARGIN).hasNoStallLongerThan(LONG), "it has had no input");
        long startNanos = System.nanoTime();
        send(0);
        commit(0, 1);
        cluster.transactions().open("a", orders, "aborted").abort();
        Duration bound = since(startNanos).plus(MARGIN);

        pass(bound);

        assertThat(billing).hasNoStallLongerThan(bound);
    }

    @Test
    void groupStallsInOnePartitionAlthoughItCommitsElsewhereAndRepeatsItsOffset() throws Exception {
        send(1);
        send(1);
        commit(1, 1);
        pass(BOUND);
        send(0);
        commit(0, 1);
        commit(1, 1);
        fails(() -> assertThat(billing).hasNoStallLongerThan(BOUND), "at offset 1 of orders-1, with records to read")
                .hasMessageContaining("It is still going on")
                .matches(error -> symptomOf(error) != Symptom.Kind.UNRELATED, "may have a cause in the present state");

        commit(1, 2);

        fails(() -> assertThat(billing).hasNoStallLongerThan(BOUND), "at offset 1 of orders-1")
                .matches(error -> symptomOf(error) == Symptom.Kind.UNRELATED, "has no cause in the present state");
        assertThat(billing).hasNoStallLongerThan(LONG);
    }

    @Test
    void startOfAGroupCountsOnlyAfterAFault() throws Exception {
        send(0);
        pass(BOUND);
        commit(0, 1);
        assertThat(billing).hasNoStallLongerThan(BOUND);

        try (AutoCloseable laterTest = RunningTests.of(cluster).begin("later")) {
            cluster.broker(1).pause();
            cluster.broker(1).resume();
            send(0);
            pass(BOUND);
            commit(0, 2);
            fails(() -> assertThat(billing).hasNoStallLongerThan(BOUND), "at offset 1 of orders-0");
        }
    }

    @Test
    void offsetInATransactionCountsFromItsCommit() throws Exception {
        send(0);
        commit(0, 1);
        send(0);
        cluster.transactions()
                .open("a", topic.partition(1), "out")
                .sendOffset("billing", orders, 2)
                .abort();
        assertThat(billing).hasLag(1);
        OpenTransaction open =
                cluster.transactions().open("a", topic.partition(1), "out").sendOffset("billing", orders, 2);
        Duration bound = Duration.ofSeconds(1);
        pass(bound);

        open.commit();

        assertThat(billing).hasNoLag();
        fails(() -> assertThat(billing).hasNoStallLongerThan(bound), "at offset 1 of orders-0")
                .hasMessageNotContaining("still going on");
    }

    @Test
    void offsetOfADeletedTopicHidesNoStall() throws Exception {
        send(0);
        commit(0, 1);
        admin.deleteTopics(List.of("orders")).all().get();
        assertThat(topic).eventually().doesNotExist();
        cluster.createTopic("orders", same -> {});
        assertThat(billing)
                .eventually()
                .matches(same -> billing.snapshotIfPresent().stream()
                        .allMatch(state -> state.committed().isEmpty()));
        cluster.transactions().open("a", orders, "one").commit();
        pass(BOUND);

        commit(0, 1);

        fails(() -> assertThat(billing).hasNoStallLongerThan(BOUND), "at offset 0 of orders-0");
    }

    private Symptom.Kind symptomOf(Throwable error) {
        return Symptom.of(FailedAssertions.behind(cluster, error).orElseThrow().mismatch())
                .kind();
    }

    private void send(int partition) throws Exception {
        producer.send(new ProducerRecord<>("orders", partition, "key", "value")).get();
    }

    private void commit(int partition, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(
                        "billing", Map.of(new TopicPartition("orders", partition), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    /** Lets more than a bound pass. */
    private void pass(Duration bound) {
        assertThat(cluster).throughout(bound.plus(MARGIN)).hasNoOfflinePartitions();
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private static AbstractThrowableAssert<?, ?> fails(Runnable assertion, String message) {
        return assertThatThrownBy(assertion::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message);
    }
}
