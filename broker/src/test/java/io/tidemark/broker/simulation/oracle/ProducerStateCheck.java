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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that the producer state of a replica matches its log (INV-22). It need not know what only those batches
 * have told that its {@link ProducerMemory} may lack.
 */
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
        if (model.isUnchecked()) {
            return;
        }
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
        List<RecordBatch> written = written(model, replica);
        Map<Long, Last> told = new TreeMap<>();
        written.forEach(batch -> told.merge(batch.producerId(), NONE.after(batch), (last, first) -> last.after(batch)));
        boolean isExplained = told.keySet().containsAll(remembered.keySet())
                && told.keySet().stream()
                        .allMatch(id -> told.get(id).equals(remembered.get(id))
                                || (model.mayLackRecords()
                                        && isWhatIsLeft(
                                                model.seenOn(node.id()).producers,
                                                written.stream()
                                                        .filter(batch -> batch.producerId() == id)
                                                        .toList(),
                                                remembered.getOrDefault(id, NONE),
                                                told.get(id))));
        if (!isExplained) {
            throw new InvariantViolation("[INV-22] Broker " + node.id() + " has the producer state of " + model + " as "
                    + remembered + ", but its log, which ends at " + replica.logEndOffset() + ", gives " + told);
        }
    }

    /** Returns whether each difference from the state that all batches of a producer give comes from a lacking batch. */
    private static boolean isWhatIsLeft(ProducerMemory memory, List<RecordBatch> batches, Last remembered, Last told) {
        boolean lacksLast = false;
        boolean lacksData = false;
        boolean lacksMarker = false;
        for (RecordBatch batch : batches) {
            lacksLast = memory.mayLack(batch.baseOffset());
            if (batch.isControl()) {
                lacksMarker = lacksLast;
            } else {
                lacksData = lacksLast;
            }
        }
        boolean isSameEpoch = remembered.epoch == told.epoch;
        return (isSameEpoch || (lacksLast && remembered.epoch < told.epoch))
                && (!isSameEpoch
                        || remembered.sequence == told.sequence
                        || (lacksData && remembered.sequence < told.sequence))
                && (remembered.coordinatorEpoch == told.coordinatorEpoch
                        || (lacksMarker && remembered.coordinatorEpoch < told.coordinatorEpoch))
                && (remembered.openSince == told.openSince
                        || (told.openSince != NOTHING_OPEN && memory.mayLack(told.openSince)));
    }

    private static List<RecordBatch> written(PartitionModel model, HostedPartition replica) throws IOException {
        List<RecordBatch> written = new ArrayList<>();
        long next = 0;
        while (next < replica.logEndOffset()) {
            long before = next;
            ByteBuf bytes = model.read(replica, next, replica.logEndOffset());
            for (RecordBatch batch : RecordBatches.of(bytes)) {
                if (batch.hasProducerId() && batch.baseOffset() >= next) {
                    written.add(batch);
                }
                next = Math.max(next, batch.nextOffset());
            }
            if (next == before) {
                break;
            }
        }
        return written;
    }
}
