package io.tidemark.internal.content.files;

import static io.tidemark.state.TransactionOutcome.ABORTED;
import static io.tidemark.state.TransactionOutcome.COMMITTED;
import static io.tidemark.state.TransactionOutcome.OPEN;
import static io.tidemark.state.TransactionOutcome.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatchBuilder;
import io.tidemark.broker.record.RetainedBatch;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecordScanTest {
    private final List<RecordBatch> log = new ArrayList<>();
    /** The outcome of each record, by offset. */
    private final SortedMap<Long, TransactionOutcome> written = new TreeMap<>();

    private final Map<Long, List<Long>> openOffsets = new HashMap<>();
    private long endOffset;
    private int reads;
    private int batchesRead;

    private final RecordScan all = RecordScan.of((fromOffset, take) -> {
        reads++;
        for (RecordBatch batch : List.copyOf(log)) {
            if (batch.nextOffset() > fromOffset) {
                batchesRead++;
                if (!take.test(batch)) {
                    return;
                }
            }
        }
    });

    @Test
    void eachRangeOfACompactedLogWithTransactionsHasItsRecordsAndTheirNumber() {
        Random random = new Random(1);
        for (int i = 0; i < 400; i++) {
            long producerId = random.nextInt(4) - 1L;
            if (producerId >= 0 && random.nextInt(3) == 0) {
                end(producerId, random.nextBoolean());
            } else {
                write(producerId, 1 + random.nextInt(4));
                compactLastBatch(random);
            }
        }
        write(1, 2);
        assertThat(written).containsValues(PLAIN, COMMITTED, ABORTED, OPEN);

        for (int i = 0; i < 200; i++) {
            long from = random.nextLong(endOffset);
            long end = from + random.nextLong(endOffset);
            SortedMap<Long, TransactionOutcome> expected = new TreeMap<>(written.subMap(from, end));
            expected.values().removeIf(ABORTED::equals);
            RecordScan scan = all.from(from).below(end).without(ABORTED);

            assertThat(outcomes(scan)).isEqualTo(expected);
            assertThat(scan.count()).isEqualTo(expected.size());
        }
    }

    @Test
    void transactionsOutsideOfTheRangeAreNotRead() {
        commit(1_000);

        assertThat(all.from(1_000).below(1_002).without(OPEN).count()).isEqualTo(1);
        assertThat(batchesRead).isEqualTo(4);
    }

    @Test
    void aLongLogOfTransactionsIsOpenedOnlyAFewTimes() {
        commit(1_000);

        assertThat(all.without(OPEN).count()).isEqualTo(1_000);
        assertThat(reads).isLessThan(8);
        assertThat(batchesRead).isEqualTo(2 * log.size());
    }

    @Test
    void aScanThatEndsEarlyReadsLittle() {
        commit(1_000);

        assertThat(all.forEachWhile(record -> false)).isFalse();
        assertThat(batchesRead).isLessThan(200);
    }

    @Test
    void anEmptyRangeOpensNoLog() {
        write(-1, 3);

        assertThat(all.from(3).below(3).count()).isZero();
        assertThat(reads).isZero();
    }

    @Test
    void aTransactionThatEndsDuringAScanStaysOpenInIt() {
        write(1, 1);
        write(1, 1);
        List<TransactionOutcome> outcomes = new ArrayList<>();

        all.forEach(record -> {
            outcomes.add(record.transactionOutcome());
            end(1, true);
        });

        assertThat(outcomes).containsExactly(OPEN, OPEN);
        assertThat(outcomes(all).values()).containsExactly(COMMITTED, COMMITTED);
    }

    @Test
    void countsAnIntactBatchWithoutDecodingIt() {
        write(-1, 3);
        RecordBatch batch = log.get(0);
        flipLastBit(batch);
        // This computes the checksum again, so only decoding would fail.
        batch.stampLogAppendTime(1);

        assertThat(all.count()).isEqualTo(3);
        assertThatThrownBy(() -> outcomes(all)).isInstanceOf(CorruptBatchException.class);
    }

    @Test
    void countingReportsADamagedBatch() {
        write(-1, 3);
        flipLastBit(log.get(0));

        assertThatThrownBy(all::count).isInstanceOf(CorruptBatchException.class);
    }

    @Test
    void onlyTheRecordsThatPassATestGetTheirValues() {
        write(-1, 3);
        List<ReplicaRecord> tested = new ArrayList<>();
        List<ReplicaRecord> passed = new ArrayList<>();

        all.where(record -> tested.add(record) && record.offset() == 1).forEach(passed::add);

        assertThat(tested).hasSize(3).allMatch(record -> record.value() == null);
        assertThat(passed).singleElement().matches(record -> record.offset() == 1 && record.value() != null);
    }

    private static Map<Long, TransactionOutcome> outcomes(RecordScan scan) {
        Map<Long, TransactionOutcome> outcomes = new TreeMap<>();
        scan.forEach(record -> outcomes.put(record.offset(), record.transactionOutcome()));
        return outcomes;
    }

    private static void flipLastBit(RecordBatch batch) {
        int last = batch.sizeInBytes() - 1;
        batch.bytes().setByte(last, batch.bytes().getByte(last) ^ 1);
    }

    private void commit(int transactions) {
        for (int i = 0; i < transactions; i++) {
            write(1, 1);
            end(1, true);
        }
    }

    /** @param producerId -1 for no transaction */
    private void write(long producerId, int count) {
        RecordBatchBuilder batch = new RecordBatchBuilder();
        if (producerId >= 0) {
            batch.producer(producerId, (short) 0, 0).transactional();
        }
        for (long offset = endOffset; offset < endOffset + count; offset++) {
            batch.add(0, null, new byte[2_000]);
            written.put(offset, producerId < 0 ? PLAIN : OPEN);
            openOffsets.computeIfAbsent(producerId, first -> new ArrayList<>()).add(offset);
        }
        append(batch.build());
    }

    private void end(long producerId, boolean commit) {
        append(RecordBatchBuilder.endTransactionMarker(0, producerId, (short) 0, commit, 0));
        openOffsets
                .getOrDefault(producerId, List.of())
                .forEach(offset -> written.replace(offset, commit ? COMMITTED : ABORTED));
        openOffsets.remove(producerId);
    }

    private void append(ByteBuf bytes) {
        RecordBatch batch = new RecordBatch(bytes, 0);
        batch.stamp(endOffset, 0);
        log.add(batch);
        endOffset = batch.nextOffset();
    }

    private void compactLastBatch(Random random) {
        RecordBatch batch = log.remove(log.size() - 1);
        List<LogRecord> kept = new ArrayList<>();
        for (LogRecord record : batch.records()) {
            if (random.nextInt(4) == 0) {
                written.remove(record.offset());
            } else {
                kept.add(record);
            }
        }
        log.add(new RecordBatch(kept.isEmpty() ? RetainedBatch.empty(batch) : RetainedBatch.of(batch, kept, -1), 0));
    }
}
