package io.tidemark.internal.nodes.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.event.NodeEvent.ClientConnected;
import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import io.tidemark.broker.faults.event.NodeEvent.MetricsPushed;
import io.tidemark.broker.faults.event.NodeEvent.ReplicaChanged;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import io.tidemark.state.ReplicaHistory;
import io.tidemark.state.ReplicaHistory.Moment;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests what a cluster's journal records, and that its memory is bounded. */
class ClusterJournalTest {
    private static final int MANY = 200_000;

    private final AtomicLong nowMs = new AtomicLong(1_000);
    private final ClusterJournal journal = new ClusterJournal(nowMs::get);

    private static TopicPartition partition(String topic, int number) {
        return new TopicPartition(topic, number);
    }

    private interface Watch {
        void onChanged(
                TopicPartition partition, boolean leads, long logEndOffset, long highWatermark, long lastStableOffset);
    }

    private Watch watch(int brokerId) {
        return (partition, leads, logEndOffset, highWatermark, lastStableOffset) -> journal.add(
                brokerId,
                new ReplicaChanged(partition, new Uuid(1, 2), 0, leads, logEndOffset, highWatermark, lastStableOffset));
    }

    @Test
    void tellsHowFarEachReplicaWas() {
        watch(2).onChanged(partition("orders", 0), false, 3, 2, 1);
        watch(1).onChanged(partition("orders", 0), true, 3, 3, 3);

        assertThat(journal.histories())
                .containsExactly(
                        new ReplicaHistory("orders", 0, 1, List.of(new Moment(1_000, true, 3, 3, 3))),
                        new ReplicaHistory("orders", 0, 2, List.of(new Moment(1_000, false, 3, 2, 1))));
    }

    /** Encodes a field of a Protocol Buffers message whose value has fewer than 128 bytes. */
    private static byte[] field(int number, byte[]... parts) {
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            value.writeBytes(part);
        }
        ByteArrayOutputStream field = new ByteArrayOutputStream();
        field.write(number << 3 | 2);
        field.write(value.size());
        field.writeBytes(value.toByteArray());
        return field.toByteArray();
    }

    /** Encodes a metric with one value as OpenTelemetry does: a sum of increments, or a gauge. */
    private static MetricsPushed pushed(String name, double value, boolean isSum) {
        byte[] number = ByteBuffer.allocate(9)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) (4 << 3 | 1))
                .putDouble(value)
                .array();
        byte[] points = field(1, number);
        byte[] type = isSum ? field(7, points, new byte[] {2 << 3, 1}) : field(5, points);
        byte[] metric = field(2, field(1, name.getBytes(StandardCharsets.UTF_8)), type);
        return new MetricsPushed("shop", ByteBuffer.wrap(field(1, field(2, metric))));
    }

    @Test
    void addsUpCountersOfClientsAndKeepsTheNewestValueOfGauges() {
        journal.add(1, pushed("sent", 3, true));
        journal.add(2, pushed("sent", 2, true));
        journal.add(1, pushed("connections", 3, false));
        journal.add(1, pushed("connections", 2, false));

        assertThat(journal.metrics("shop")).containsOnly(Map.entry("sent", 5.0), Map.entry("connections", 2.0));
        assertThat(journal.metrics("other")).isEmpty();
        journal.forgetHistories();
        assertThat(journal.metrics("shop")).isEmpty();
    }

    @Test
    void warnsOfMetricsThatCannotBeRead() {
        journal.add(1, new MetricsPushed("shop", ByteBuffer.wrap(new byte[] {10, 99, 1})));

        assertThat(journal.metrics("shop")).isEmpty();
        assertThat(journal.lines())
                .singleElement()
                .satisfies(
                        line -> assertThat(line.text()).contains("client shop has pushed metrics that cannot be read"));
    }

    @Test
    void keepsOfOneMillisecondOnlyTheLast() {
        Watch watch = watch(1);
        watch.onChanged(partition("orders", 0), true, 1, 0, 0);
        watch.onChanged(partition("orders", 0), true, 2, 1, 1);
        nowMs.incrementAndGet();
        watch.onChanged(partition("orders", 0), true, 2, 2, 2);

        assertThat(journal.histories().get(0).moments())
                .containsExactly(new Moment(1_000, true, 2, 1, 1), new Moment(1_001, true, 2, 2, 2));
    }

    @Test
    void keepsEveryCutAndEveryChangeOfRole() {
        Watch watch = watch(1);
        watch.onChanged(partition("orders", 0), true, 5, 3, 3);
        watch.onChanged(partition("orders", 0), false, 5, 3, 3);
        watch.onChanged(partition("orders", 0), false, 3, 3, 3);

        assertThat(journal.histories().get(0).moments())
                .extracting(Moment::logEndOffset)
                .containsExactly(5L, 5L, 3L);
    }

    @Test
    void aLongHistoryGetsCoarserAndKeepsItsSpan() {
        Watch watch = watch(1);
        for (int offset = 1; offset <= MANY; offset++) {
            nowMs.addAndGet(3);
            watch.onChanged(partition("orders", 0), true, offset, offset, offset);
        }

        List<Moment> moments = journal.histories().get(0).moments();
        assertThat(moments).hasSizeBetween(100, 400);
        assertThat(moments.get(0).logEndOffset()).isLessThan(MANY / 100);
        assertThat(moments.get(moments.size() - 1).logEndOffset()).isEqualTo(MANY);
        assertThat(moments).isSortedAccordingTo((one, other) -> Long.compare(one.timestampMs(), other.timestampMs()));
    }

    @Test
    void aHistoryOfNothingButCutsIsBoundedToo() {
        Watch watch = watch(1);
        for (int i = 0; i < MANY; i++) {
            watch.onChanged(partition("orders", 0), i % 2 == 0, 5, 5, 5);
        }

        assertThat(journal.histories().get(0).moments()).hasSizeLessThanOrEqualTo(400);
    }

    @Test
    void leavesOutKafkasOwnTopicsAndReplicasBeyondThreeHundred() {
        for (int number = 0; number < 1_000; number++) {
            watch(1).onChanged(partition("__consumer_offsets", number), true, 1, 1, 1);
            watch(1).onChanged(partition("orders", number), true, 1, 1, 1);
        }

        assertThat(journal.histories())
                .hasSize(300)
                .allSatisfy(history -> assertThat(history.topic()).isEqualTo("orders"));
    }

    @Test
    void keepsTheNewestConnectionsAndLines() {
        for (int i = 0; i < 5_000; i++) {
            journal.add(1, new ClientConnected("client-" + i));
            journal.add(2, new LineLogged("WARN", "LogCleaner", "line " + i));
        }

        assertThat(journal.connections()).hasSize(1_000);
        assertThat(journal.connections().get(999))
                .isEqualTo(
                        new JournalEntry(1_000, 1, "client-4999 connects", false, new ClientConnected("client-4999")));
        assertThat(journal.lines()).hasSize(1_000);
        assertThat(journal.lines().get(0))
                .isEqualTo(new JournalEntry(1_000, 2, "WARN LogCleaner: line 4000", true, null));
    }

    @Test
    void cutsLongLines() {
        journal.add(1, new LineLogged("ERROR", "Log", "x".repeat(MANY)));

        assertThat(journal.lines().get(0).text())
                .hasSize(403)
                .startsWith("ERROR Log: xxx")
                .endsWith("...");
    }

    @Test
    void forgetsReplicasAtAReset() {
        watch(1).onChanged(partition("orders", 0), true, 1, 1, 1);
        journal.forgetHistories();

        assertThat(journal.histories()).isEmpty();
    }
}
