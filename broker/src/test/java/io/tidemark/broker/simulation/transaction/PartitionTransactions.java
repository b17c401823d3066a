package io.tidemark.broker.simulation.transaction;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.types.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The transactions in the committed part of one partition, each with its first offset and the offset of its marker. */
final class PartitionTransactions {
    private static final int READ_BYTES = 1 << 20;
    private static final long OPEN = Long.MAX_VALUE;

    private final TopicPartition name;
    private final Listener listener;
    private final Map<Long, Producer> producers = new HashMap<>();
    private final List<Span> spans = new ArrayList<>();
    private final Map<String, Long> markers = new HashMap<>();
    private final TreeMap<Long, String> committed = new TreeMap<>();
    private long end;
    private long lastMarkerOffset = -1;
    private MarkerReplayer.@Nullable Marker lastMarker;

    /** Is notified of committed transactions and markers. */
    interface Listener {
        void onViolation(long producerId, String what);

        void onBegin(PartitionTransactions log, Span span);

        /** @param span the transaction that the marker ends; null if none was open */
        void onMarker(
                PartitionTransactions log,
                long offset,
                long producerId,
                short producerEpoch,
                EndTransactionMarker marker,
                @Nullable Span span);
    }

    /** The part of a transaction that is in this partition. */
    static final class Span {
        final long producerId;
        final short producerEpoch;
        final long first;
        final Map<Long, String> values = new TreeMap<>();
        long marker = OPEN;

        private Span(long producerId, short producerEpoch, long first) {
            this.producerId = producerId;
            this.producerEpoch = producerEpoch;
            this.first = first;
        }

        boolean isOpen() {
            return marker == OPEN;
        }

        @Override
        public String toString() {
            return "the transaction of producer id " + producerId + " in epoch " + producerEpoch + " since offset "
                    + first + (isOpen() ? "" : " to " + marker);
        }
    }

    private static final class Producer {
        short epoch = -1;
        int coordinatorEpoch = -1;

        @Nullable
        Span open;
    }

    /** The highest last stable offset of a replica that may have taken an uncommitted marker for committed. */
    long exposedBelow;

    PartitionTransactions(TopicPartition name, Listener listener) {
        this.name = name;
        this.listener = listener;
    }

    TopicPartition name() {
        return name;
    }

    /** Returns the offset up to which the log was read, exclusive. */
    long end() {
        return end;
    }

    void read(HostedPartition replica, long to) throws IOException {
        while (end < to) {
            long before = end;
            ByteBuf bytes =
                    replica.log().reader().read(end, READ_BYTES, to, true).toByteBuf();
            for (RecordBatch batch : RecordBatches.of(bytes)) {
                if (batch.baseOffset() >= end && batch.nextOffset() <= to) {
                    onBatch(batch);
                    end = batch.nextOffset();
                }
            }
            if (end == before) {
                return;
            }
        }
    }

    private void onBatch(RecordBatch batch) {
        if (!batch.hasProducerId()) {
            return;
        }
        Producer producer = producers.computeIfAbsent(batch.producerId(), id -> new Producer());
        EndTransactionMarker marker = EndTransactionMarker.of(batch);
        if (batch.producerEpoch() < producer.epoch) {
            listener.onViolation(
                    batch.producerId(),
                    (marker == null ? "[INV-33]" : "[INV-46]") + " Producer id " + batch.producerId()
                            + " has epoch " + batch.producerEpoch() + " at offset " + batch.baseOffset() + " of " + name
                            + " after epoch " + producer.epoch);
        }
        producer.epoch = batch.producerEpoch();
        if (marker != null) {
            onMarker(batch, marker, producer);
        } else if (batch.isTransactional()) {
            onData(batch, producer);
        }
    }

    private void onData(RecordBatch batch, Producer producer) {
        Span open = producer.open;
        if (open == null) {
            open = new Span(batch.producerId(), batch.producerEpoch(), batch.baseOffset());
            producer.open = open;
            spans.add(open);
            listener.onBegin(this, open);
        } else if (open.producerEpoch != batch.producerEpoch()) {
            listener.onViolation(
                    batch.producerId(),
                    "[INV-48] Offset " + batch.baseOffset() + " of " + name + " continues " + open + " with epoch "
                            + batch.producerEpoch());
        }
        for (LogRecord record : batch.records()) {
            open.values.put(record.offset(), PartitionModel.text(record));
        }
    }

    private void onMarker(RecordBatch batch, EndTransactionMarker marker, Producer producer) {
        Span open = producer.open;
        if (marker.coordinatorEpoch() < producer.coordinatorEpoch) {
            listener.onViolation(
                    batch.producerId(),
                    "[INV-45] The marker of producer id " + batch.producerId() + " at offset "
                            + batch.baseOffset() + " of " + name + " has coordinator epoch " + marker.coordinatorEpoch()
                            + ", but an earlier one has " + producer.coordinatorEpoch);
        }
        producer.coordinatorEpoch = marker.coordinatorEpoch();
        lastMarker = new MarkerReplayer.Marker(
                name, batch.producerId(), batch.producerEpoch(), marker.commit(), marker.coordinatorEpoch());
        lastMarkerOffset = batch.baseOffset();
        producer.open = null;
        markers.put(key(batch.producerId(), batch.producerEpoch(), marker.commit()), batch.baseOffset());
        if (open != null) {
            open.marker = batch.baseOffset();
            if (marker.commit()) {
                committed.putAll(open.values);
            }
        }
        listener.onMarker(this, batch.baseOffset(), batch.producerId(), batch.producerEpoch(), marker, open);
    }

    private static String key(long producerId, short producerEpoch, boolean isCommit) {
        return producerId + "/" + producerEpoch + "/" + isCommit;
    }

    /** Returns the offset of the last such marker; -1 if there is none. */
    long lastMarkerOffset(long producerId, short producerEpoch, boolean isCommit) {
        return markers.getOrDefault(key(producerId, producerEpoch, isCommit), -1L);
    }

    long lastMarkerOffset() {
        return lastMarkerOffset;
    }

    MarkerReplayer.@Nullable Marker lastMarker() {
        return lastMarker;
    }

    /** Returns the open transaction of a producer; null if it has none. */
    @Nullable
    Span open(long producerId) {
        Producer producer = producers.get(producerId);
        return producer == null ? null : producer.open;
    }

    List<Span> openSpans() {
        return spans.stream().filter(Span::isOpen).toList();
    }

    /** Returns where the first transaction without a marker below the high watermark starts, or the high watermark. */
    long lastStableOffset(long highWatermark) {
        for (Span span : spans) {
            if (span.marker >= highWatermark) {
                return Math.min(span.first, highWatermark);
            }
        }
        return highWatermark;
    }

    /** Returns the values of committed transactions by offset. */
    TreeMap<Long, String> committed() {
        return committed;
    }

    @Override
    public String toString() {
        return name.toString();
    }
}
