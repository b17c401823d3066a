package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.assertions.ClusterAudit;
import io.tidemark.chaos.history.AllowedAnomalies;
import io.tidemark.chaos.history.History;
import io.tidemark.chaos.history.History.Seen;
import io.tidemark.chaos.history.HistoryChecker;
import io.tidemark.chaos.history.HistoryRecorder;
import io.tidemark.chaos.history.HistoryRecorder.OpenTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The checks of a run under faults: histories, the audit, stalls and the other assertions for load. */
final class CheckSeries {
    private static final String GROUP = "checks";
    private static final Duration LONG = Duration.ofHours(1);

    private enum Shape {
        PLAIN,
        TRANSACTIONS,
        /** The transactions of two producers overlap, and that of a third stays open beside all of them. */
        INTERLEAVED,
        LOSSES,
        COMPACTED,
        DUPLICATES
    }

    private CheckSeries() {}

    static List<Series> all() {

        return List.of(
                Series.growing(GROUP, "operations", 1_500, CheckSeries::histories),
                Series.growing(GROUP, "writes", 300, bench -> audit(bench, 3, 0, bench.size())),
                Series.growing(GROUP, "writes", 100, bench -> audit(bench, 3, 0, bench.size()))
                        .inProcesses(),
                Series.growing(GROUP, "partitions", 10, bench -> audit(bench, bench.size(), 0, 10 * bench.size())),
                Series.flat(GROUP, "old records", 5_000, bench -> audit(bench, 3, bench.size(), 1_000)));
    }

    private static void histories(Bench bench) throws Exception {
        bench.alone("record a history", () -> history(Shape.TRANSACTIONS, bench.size() / 2));
        for (Shape shape : Shape.values()) {
            History history = history(shape, bench.size() / 2);
            AllowedAnomalies allowed = shape == Shape.COMPACTED
                    ? AllowedAnomalies.none().compacted("orders-0", "orders-1", "orders-2")
                    : AllowedAnomalies.none();
            bench.alone(
                    "check a history: " + shape,
                    () -> assertThat(new HistoryChecker(allowed)
                                    .check(history)
                                    .faults()
                                    .isEmpty())
                            .isEqualTo(shape != Shape.LOSSES && shape != Shape.DUPLICATES));
        }
    }

    /** Two consumers poll after every fifth send. */
    private static History history(Shape shape, int sends) {
        HistoryRecorder recorder = new HistoryRecorder();
        long[] ends = new long[3];
        List<Seen> unread = new ArrayList<>();
        OpenTransaction slow = shape == Shape.INTERLEAVED ? recorder.begin("slow") : null;
        boolean hasTransactions = shape == Shape.TRANSACTIONS || slow != null;
        for (int first = 0; first < sends; first += 5) {
            OpenTransaction even = hasTransactions ? recorder.begin("even") : null;
            OpenTransaction odd = slow != null ? recorder.begin("odd") : even;
            for (int i = first; i < first + 5; i++) {
                String partition = "orders-" + i % 3;
                String key = Orders.key(i / 3 % (sends / 6));
                OpenTransaction transaction =
                        slow != null && (i == 0 || i == sends - 1) ? slow : i % 2 == 0 ? even : odd;
                long offset = ends[i % 3]++;
                recorder.send("shop", transaction, partition, key, "v" + i).ok(partition, offset);
                if (i % 10 != 0 || !(shape == Shape.LOSSES || (shape == Shape.COMPACTED && i < sends / 3))) {
                    unread.add(new Seen(partition, offset, key, "v" + i));
                }
                if (i % 10 == 0 && shape == Shape.DUPLICATES) {
                    unread.add(new Seen(partition, ends[i % 3]++, key, "v" + i));
                }
            }
            commit(even);
            commit(odd);
            if (slow == null) {
                poll(recorder, unread);
            }
        }
        commit(slow);
        poll(recorder, unread);
        for (int partition = 0; partition < 3; partition++) {
            recorder.logEnd("auditor", "orders-" + partition, 0, ends[partition]);
        }
        return recorder.history();
    }

    private static void commit(@Nullable OpenTransaction transaction) {
        if (transaction != null) {
            transaction.committing();
            transaction.committed();
        }
    }

    private static void poll(HistoryRecorder recorder, List<Seen> unread) {
        recorder.polled("billing", true, unread);
        recorder.polled("auditor", true, unread);
        unread.clear();
    }

    /** Each write is a batch with one record. By hand, a test keeps its acknowledgements and compares them with what a consumer reads. */
    private static void audit(Bench bench, int partitions, int oldRecords, int writes) throws Exception {
        try (Cluster cluster = bench.cluster()
                .topic("orders", topic -> topic.partitions(partitions))
                .start()) {
            Orders.write(cluster, "orders", 0, oldRecords, 0);
            try (ClusterAudit audit = ClusterAudit.on(cluster)) {
                Map<List<Long>, String> acknowledged = write(cluster, writes);
                Map<TopicPartition, Long> starts = new HashMap<>();
                acknowledged
                        .keySet()
                        .forEach(place -> starts.merge(
                                new TopicPartition("orders", place.get(0).intValue()), place.get(1), Math::min));
                Bench.Job compare = () -> {
                    AtomicInteger found = new AtomicInteger();
                    Orders.read(
                            cluster,
                            "orders",
                            starts,
                            record -> found.addAndGet(
                                    record.value()
                                                    .equals(acknowledged.get(
                                                            List.of((long) record.partition(), record.offset())))
                                            ? 1
                                            : 0));
                    assertThat(found).hasValue(writes);
                };
                bench.assertion("hasNoHarm", () -> assertThat(audit).hasNoHarm(), compare);
                bench.assertion("hasNoRepeats", () -> assertThat(audit).hasNoRepeats(), compare);
            }
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            cluster.partitions()
                    .forEach(state -> ends.put(
                            new TopicPartition("orders", state.partition()),
                            new OffsetAndMetadata(state.highWatermark().orElseThrow())));
            cluster.clients()
                    .admin()
                    .alterConsumerGroupOffsets("billing", ends)
                    .all()
                    .get();
            bench.alone(
                    "hasNoStallLongerThan",
                    () -> assertThat(cluster.topic("orders")).hasNoStallLongerThan(LONG));
            if (oldRecords == 0) {
                // Outside a JUnit test, the stalls of a group are those of the cluster's whole life.
                bench.alone(
                        "hasNoStallLongerThan of a group",
                        () -> assertThat(cluster.group("billing")).hasNoStallLongerThan(LONG));
            }
            bench.alone(
                    "hasMonotonicHighWatermark",
                    () -> assertThat(cluster.topic("orders")).hasMonotonicHighWatermark());
            bench.alone(
                    "hasLastStableOffsetCaughtUp",
                    () -> assertThat(cluster.topic("orders")).hasLastStableOffsetCaughtUp());
        }
    }

    /** Returns the values by partition and offset. */
    private static Map<List<Long>, String> write(Cluster cluster, int count) throws Exception {
        Map<List<Long>, String> acknowledged = new HashMap<>();
        try (var producer =
                cluster.clients().producer(String.class, String.class, Map.of("batch.size", "0", "linger.ms", "0"))) {
            List<Future<RecordMetadata>> results = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                results.add(producer.send(new ProducerRecord<>("orders", Orders.key(i), Orders.value(i, 0))));
                if (i % 1_000 == 0) {
                    // A long queue of batches would expire on a busy machine.
                    producer.flush();
                }
            }
            for (int i = 0; i < count; i++) {
                RecordMetadata result = results.get(i).get();
                acknowledged.put(List.of((long) result.partition(), result.offset()), Orders.value(i, 0));
            }
        }
        return acknowledged;
    }
}
