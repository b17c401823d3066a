package io.tidemark.broker.simulation.world;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.LogRecord;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

/** The records of the simulated producers. Each has a unique text, from which its key and its batch's codec follow. */
public final class ClientRecords {
    private static final int SHARED_KEYS = 5;

    private ClientRecords() {}

    /** Adds a record for each text, and builds the batch. A tombstone has its text in a header. */
    public static ByteBuf build(World world, RecordBatchBuilder builder, List<String> texts, long timestampMs) {
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            SplittableRandom random = new SplittableRandom(text.hashCode());
            // Rare keys let records and tombstones stay the last of their key.
            String name = "k" + random.nextInt(random.nextInt(3) == 0 ? 12 * SHARED_KEYS : SHARED_KEYS);
            byte[] key = world.has(Feature.COMPACTION) ? name.getBytes(StandardCharsets.UTF_8) : null;
            if (key != null && random.nextInt(4) == 0) {
                builder.add(timestampMs, key, null, List.of(new LogRecord.Header("text", bytes)));
            } else {
                builder.add(timestampMs, key, bytes);
            }
        }
        return builder.compression(codec(world, texts.get(0))).build();
    }

    /** Returns the codec with which a producer sends the batch that begins with a text. */
    public static CompressionType codec(World world, String firstText) {
        CompressionType[] all = CompressionType.values();
        return world.has(Feature.COMPRESSION)
                ? all[Math.floorMod(firstText.hashCode(), all.length)]
                : CompressionType.NONE;
    }
}
