package io.tidemark.beside.logbench;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Creates compressed batches of small JSON documents, as an idempotent producer sends them. */
final class CompressedBatches {
    static final int RECORDS_EACH = 150;
    private static final int COUNT = 2_000;
    private static final long PRODUCER_ID = 4_000;

    private CompressedBatches() {}

    /** Returns the batches in heap memory, each as a client sends it. */
    static List<ByteBuffer> of(CompressionType codec) {
        Random random = new Random(7);
        List<ByteBuffer> batches = new ArrayList<>();
        for (int batch = 0; batch < COUNT; batch++) {
            SimpleRecord[] records = new SimpleRecord[RECORDS_EACH];
            for (int i = 0; i < RECORDS_EACH; i++) {
                String value =
                        "{\"order\":" + random.nextInt(1_000_000) + ",\"customer\":\"customer-" + random.nextInt(10_000)
                                + "\",\"amount\":" + random.nextInt(100_000) + ",\"currency\":\"EUR\"}";
                records[i] = new SimpleRecord(
                        RecordsFile.timestampOf(batch),
                        Integer.toString(random.nextInt()).getBytes(StandardCharsets.UTF_8),
                        value.getBytes(StandardCharsets.UTF_8));
            }
            batches.add(MemoryRecords.withIdempotentRecords(
                            0, Compression.of(codec).build(), PRODUCER_ID, (short) 0, batch * RECORDS_EACH, 0, records)
                    .buffer());
        }
        return batches;
    }
}
