package io.tidemark.broker.simulation.oracle;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.log.producer.ActiveProducer;
import io.tidemark.broker.record.EndTransactionMarker;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.SimulatedNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Checks that the producer state of a replica matches its log (INV-22). */
final class ProducerStateCheck {
    private static final long NOTHING_OPEN = -1;
    private static final Last NONE = new Last((short) -1, RecordBatch.NO_SEQUENCE, -1, NOTHING_OPEN);

    private ProducerStateCheck() {}

    private record Last(short epoch, int sequence, int coordinatorEpoch, long openSince) {
        Last after(RecordBatch batch) {
            EndTransactionMarker marker = EndTransactionMarker.of(batch);
            if (marker != null) {
                // A marker may start a new producer epoch, in which there is no sequence yet.
                int kept = batch.producerEpoch() == epoch ? sequence : RecordBatch.NO_SEQUENCE;
                return new Last(batch.producerEpoch(), kept, marker.coordinatorEpoch(), NOTHING_OPEN);
            }
            boolean isBegin = batch.isTransactional() && openSince == NOTHING_OPEN;
            return new Last(
                    batch.producerEpoch(),
                    batch.lastSequence(),
                    coordinatorEpoch,
                    isBegin ? batch.baseOffset() : openSince);
        }
    }

    static void check(SimulatedNode node, PartitionModel model, HostedPartition replica) throws IOException {
        Map<Long, Last> remembered = new TreeMap<>();
        for (ActiveProducer producer : replica.log().producers().active()) {
            remembered.put(
                    producer.producerId(),
                    new Last(
                            producer.producerEpoch(),
                            producer.lastSequence(),
                            producer.coordinatorEpoch(),
                            producer.openTransactionOffset()));
        }
        Map<Long, Last> told = told(model, replica);
        if (!remembered.equals(told)) {
            throw new InvariantViolation("[INV-22] Broker " + node.id() + " has the producer state of " + model + " as "
                    + remembered + ", but its log, which ends at " + replica.logEndOffset() + ", gives " + told);
        }
    }

    private static Map<Long, Last> told(PartitionModel model, HostedPartition replica) throws IOException {
        Map<Long, Last> told = new TreeMap<>();
        long next = replica.logStartOffset();
        while (next < replica.logEndOffset()) {
            long before = next;
            ByteBuf bytes = model.archive.read(replica, next, replica.logEndOffset());
            for (RecordBatch batch : RecordBatches.of(bytes)) {
                if (batch.hasProducerId() && batch.baseOffset() >= next) {
                    told.merge(batch.producerId(), NONE.after(batch), (last, first) -> last.after(batch));
                }
                next = Math.max(next, batch.nextOffset());
            }
            if (next == before) {
                break;
            }
        }
        return told;
    }
}
