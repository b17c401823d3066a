package io.tidemark.broker.log;

import static io.tidemark.broker.log.LogBench.NOW;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.RecordBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Batches of three records with one defect each, by a description of the defect. Unless the checksum is the defect, it
 * is correct. The records are compressed with Apache Kafka's codecs.
 */
final class DamagedBatches {
    private static final int LENGTH = 8;
    private static final int MAGIC = 16;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_DELTA = 23;
    private static final int BASE_TIMESTAMP = 27;
    private static final int MAX_TIMESTAMP = 35;
    private static final int PRODUCER_ID = 43;
    private static final int EPOCH = 51;
    private static final int SEQUENCE = 53;
    private static final int COUNT = 57;
    private static final long HOUR_MS = 3_600_000;

    private final CompressionType codec;
    private final Map<String, byte[]> batches = new LinkedHashMap<>();

    private DamagedBatches(CompressionType codec) {
        this.codec = codec;
    }

    static Map<String, byte[]> of(CompressionType codec) throws IOException {
        DamagedBatches all = new DamagedBatches(codec);
        all.header();
        all.records();
        all.payload();
        return all.batches;
    }

    /** Returns batches in which one byte after the header's checksum is changed, for each such byte. */
    static Map<String, byte[]> withEachByteChanged(CompressionType codec) throws IOException {
        DamagedBatches all = new DamagedBatches(codec);
        byte[] good = batch(codec, payload(codec, three()));
        for (int at = ATTRIBUTES; at < good.length; at++) {
            for (int change : new int[] {0x01, 0x80, 0xff}) {
                byte[] changed = good.clone();
                changed[at] ^= (byte) change;
                all.batches.put("byte " + at + " xor " + change, checked(changed));
            }
        }
        return all.batches;
    }

    /** Returns a batch whose LZ4 frame has a checksum of its content, which Kafka's clients do not write. */
    static byte[] withLz4ContentChecksum(boolean isRight) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new LZ4FrameOutputStream(
                bytes, BLOCKSIZE.SIZE_64KB, FLG.Bits.BLOCK_INDEPENDENCE, FLG.Bits.CONTENT_CHECKSUM)) {
            out.write(three());
        }
        byte[] frame = bytes.toByteArray();
        frame[frame.length - 1] ^= (byte) (isRight ? 0 : 1);
        return batch(CompressionType.LZ4, frame);
    }

    /** Returns a batch with an empty skippable frame before its LZ4 frame. */
    static byte[] withSkippableLz4Frame() throws IOException {
        byte[] frame = payload(CompressionType.LZ4, three());
        ByteBuffer both = ByteBuffer.allocate(8 + frame.length).order(ByteOrder.LITTLE_ENDIAN);
        return batch(
                CompressionType.LZ4,
                both.putInt(0x184D2A50).putInt(0).put(frame).array());
    }

    private void header() throws IOException {
        add("nothing", b -> {});
        add("max timestamp -1", b -> b.setLong(MAX_TIMESTAMP, -1));
        add("max timestamp 0", b -> b.setLong(MAX_TIMESTAMP, 0));
        add("max timestamp too small", b -> b.setLong(MAX_TIMESTAMP, NOW - 1));
        add("max timestamp far ahead", b -> b.setLong(MAX_TIMESTAMP, Long.MAX_VALUE));
        add("base timestamp -1", b -> b.setLong(BASE_TIMESTAMP, -1));
        add("base timestamp -4", b -> b.setLong(BASE_TIMESTAMP, -4));
        add("base timestamp 0", b -> b.setLong(BASE_TIMESTAMP, 0));
        add("base timestamp long ago", b -> b.setLong(BASE_TIMESTAMP, NOW - 3 * HOUR_MS));
        add("base timestamp ahead", b -> b.setLong(BASE_TIMESTAMP, NOW + 3 * HOUR_MS));
        add("base timestamp at the end of time", b -> b.setLong(BASE_TIMESTAMP, Long.MAX_VALUE));
        for (int count : new int[] {Integer.MIN_VALUE, -1, 0, 1, 2, 4, 5, Integer.MAX_VALUE}) {
            add("count " + count, b -> b.setInt(COUNT, count));
            add("count and last delta " + count, b -> b.setInt(COUNT, count).setInt(LAST_DELTA, count - 1));
            add("last delta " + count, b -> b.setInt(LAST_DELTA, count));
        }
        add("base offset 5", b -> b.setLong(0, 5));
        add("base offset -1", b -> b.setLong(0, -1));
        for (int attribute : new int[] {5, 6, 7, 8, 0x10, 0x18, 0x20, 0x30, 0x40, 0x48, 0x80, 0x100}) {
            add(
                    "attributes 0x" + Integer.toHexString(attribute),
                    b -> b.setShort(ATTRIBUTES, attribute < 8 ? attribute : attribute | codec.id));
        }
        add(
                "append time, max timestamp -1",
                b -> b.setShort(ATTRIBUTES, 8 | codec.id).setLong(MAX_TIMESTAMP, -1));
        add("a producer without a sequence", b -> b.setLong(PRODUCER_ID, 5).setShort(EPOCH, 0));
        add("a producer without an epoch", b -> b.setLong(PRODUCER_ID, 6).setInt(SEQUENCE, 0));
        add("a sequence without a producer", b -> b.setInt(SEQUENCE, 7));
        for (int magic : new int[] {-1, 0, 1, 3}) {
            add("magic " + magic, b -> b.setByte(MAGIC, magic));
        }
        for (int length : new int[] {Integer.MIN_VALUE, -1, 0, 13, 14, 48, 49, 60, 1_000_000}) {
            byte[] batch = batch(codec, payload(codec, three()));
            ByteBuffer.wrap(batch).putInt(LENGTH, length);
            batches.put("length " + length, batch);
        }
        byte[] batch = batch(codec, payload(codec, three()));
        batches.put("no bytes", new byte[0]);
        batches.put("half of the header", Arrays.copyOf(batch, 30));
        batches.put("the last byte missing", Arrays.copyOf(batch, batch.length - 1));
        batches.put("a byte too many", Arrays.copyOf(batch, batch.length + 1));
        byte[] two = Arrays.copyOf(batch, 2 * batch.length);
        System.arraycopy(batch, 0, two, batch.length, batch.length);
        batches.put("two batches", two);
        byte[] wrong = batch.clone();
        wrong[CRC]++;
        batches.put("a wrong checksum", wrong);
    }

    private void records() throws IOException {
        addRecords("offset deltas all 0", record(0, 0, "a"), record(1, 0, "b"), record(2, 0, "c"));
        addRecords("offset deltas from 1", record(0, 1, "a"), record(1, 2, "b"), record(2, 3, "c"));
        addRecords("offset deltas in reverse", record(0, 2, "a"), record(1, 1, "b"), record(2, 0, "c"));
        addRecords("negative offset deltas", record(0, -3, "a"), record(1, -2, "b"), record(2, -1, "c"));
        addRecords("a hole in the offset deltas", record(0, 0, "a"), record(1, 1, "b"), record(2, 7, "c"));
        addRecords("no key in one", record(0, 0, "a"), record(1, 1, null), record(2, 2, "c"));
        addRecords("no keys", record(0, 0, null), record(1, 1, null), record(2, 2, null));
        addRecords("the first is the newest", record(9, 0, "a"), record(0, 1, "b"), record(-5, 2, "c"));
        addRecords("one too old", record(0, 0, "a"), record(-2 * HOUR_MS, 1, "b"), record(0, 2, "c"));
        addRecords("one too new", record(0, 0, "a"), record(0, 1, "b"), record(2 * HOUR_MS, 2, "c"));
        addRecords("at the bounds", record(HOUR_MS, 0, "a"), record(-HOUR_MS, 1, "b"), record(0, 2, "c"));
        addRecords(
                "one ms out of bounds", record(HOUR_MS + 1, 0, "a"), record(-HOUR_MS - 1, 1, "b"), record(0, 2, "c"));
        addRecords("no key, and one too new", record(0, 0, null), record(2 * HOUR_MS, 1, "b"), record(0, 2, "c"));
        addRecords("one without key and too new", record(0, 0, "a"), record(2 * HOUR_MS, 1, null), record(0, 2, "c"));
        addRecords("no timestamp in one", record(0, 0, "a"), record(-1 - NOW, 1, "b"), record(0, 2, "c"));
        addRecords("a negative timestamp", record(0, 0, "a"), record(-9 - NOW, 1, "b"), record(0, 2, "c"));
        addRecords("a timestamp that runs over", record(Long.MAX_VALUE, 0, "a"), record(0, 1, "b"), record(0, 2, "c"));
        addRecords("a record of 3 KB", record(0, 0, "a"), record(0, 1, "b".repeat(3_000)), record(0, 2, "c"));
        byte[] plain = three();
        int second = record(0, 0, "a").length;
        for (int change : new int[] {0, 1, 0x7f, 0x80, 0xff}) {
            for (int at : new int[] {0, 1, 2, 3, 4, 6, 10, 11}) {
                byte[] changed = plain.clone();
                changed[second + at] = (byte) change;
                addRecords("byte " + at + " of the second record " + change, changed);
            }
        }
        addRecords("two records", record(0, 0, "a"), record(0, 1, "b"));
        addRecords("four records", three(), record(0, 3, "d"));
        addRecords("no records");
        addRecords("a zero behind the records", plain, new byte[1]);
        addRecords("the last record cut off", Arrays.copyOf(plain, plain.length - 1));
        addRecords("a record longer than its fields", record(0, 0, "a"), record(0, 1, "b"), new byte[] {
            20, 0, 0, 4, 1, 1, 0, 0, 0, 0, 0
        });
        addRecords("a record that claims 2 GB", record(0, 0, "a"), new byte[] {-2, -1, -1, -1, 15, 0, 0, 2});
        addRecords("a value that claims 2 GB", record(0, 0, "a"), new byte[] {30, 0, 0, 2, 1, -2, -1, -1, -1, 15});
        addRecords("2 billion headers", record(0, 0, "a"), record(0, 1, "b"), new byte[] {
            20, 0, 0, 4, 1, 1, -2, -1, -1, -1, 15
        });
        addRecords(
                "a header without a name", record(0, 0, "a"), record(0, 1, "b"), new byte[] {16, 0, 0, 4, 1, 1, 2, 1, 1
                });
        addRecords("a header without a value", record(0, 0, "a"), record(0, 1, "b"), new byte[] {
            18, 0, 0, 4, 1, 1, 2, 2, 'h', 1
        });
    }

    private void payload() throws IOException {
        byte[] good = payload(codec, three());
        addPayload("no payload", new byte[0]);
        addPayload("payload without its first byte", Arrays.copyOfRange(good, 1, good.length));
        addPayload("payload without its last byte", Arrays.copyOf(good, good.length - 1));
        addPayload("half of the payload", Arrays.copyOf(good, good.length / 2));
        addPayload("a byte behind the payload", Arrays.copyOf(good, good.length + 1));
        addPayload("20 bytes behind the payload", Arrays.copyOf(good, good.length + 20));
        byte[] twice = Arrays.copyOf(good, 2 * good.length);
        System.arraycopy(good, 0, twice, good.length, good.length);
        addPayload("the payload twice", twice);
        byte[] noise = new byte[good.length];
        new Random(1).nextBytes(noise);
        addPayload("noise", noise);
        for (CompressionType other : CompressionType.values()) {
            if (other != codec) {
                addPayload("payload of " + other.name, payload(other, three()));
            }
        }
    }

    private void add(String name, Consumer<ByteBuf> damage) throws IOException {
        byte[] batch = batch(codec, payload(codec, three()));
        damage.accept(Unpooled.wrappedBuffer(batch));
        batches.put(name, checked(batch));
    }

    private void addRecords(String name, byte[]... records) throws IOException {
        addPayload(name, payload(codec, joined(records)));
    }

    private void addPayload(String name, byte[] payload) {
        batches.put(name, batch(codec, payload));
    }

    private static byte[] three() {
        return joined(record(0, 0, "a"), record(3, 1, "b"), record(1, 2, "c"));
    }

    private static byte[] joined(byte[]... parts) {
        ByteBuf all = Unpooled.buffer();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return ByteBufUtil.getBytes(all);
    }

    private static byte[] record(long timestampDelta, int offsetDelta, @Nullable String key) {
        try (java.io.ByteArrayOutputStream out = new java.io.ByteArrayOutputStream()) {
            org.apache.kafka.common.record.internal.DefaultRecord.writeTo(
                    new java.io.DataOutputStream(out),
                    offsetDelta,
                    timestampDelta,
                    key == null ? null : ByteBuffer.wrap(key.getBytes(StandardCharsets.UTF_8)),
                    ByteBuffer.wrap("value".getBytes(StandardCharsets.UTF_8)),
                    new org.apache.kafka.common.header.Header[0]);
            return out.toByteArray();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static byte[] payload(CompressionType codec, byte[] records) throws IOException {
        ByteBufferOutputStream bytes = new ByteBufferOutputStream(512);
        try (OutputStream out = Compression.of(codec).build().wrapForOutput(bytes, (byte) 2)) {
            out.write(records);
        }
        ByteBuffer written = bytes.buffer().flip();
        byte[] payload = new byte[written.remaining()];
        written.get(payload);
        return payload;
    }

    private static byte[] batch(CompressionType codec, byte[] payload) {
        ByteBuffer batch = ByteBuffer.allocate(RecordBatch.HEADER_BYTES + payload.length);
        batch.putLong(0).putInt(batch.capacity() - 12).putInt(-1).put((byte) 2).putInt(0);
        batch.putShort((short) codec.id).putInt(2).putLong(NOW).putLong(NOW + 3);
        batch.putLong(-1).putShort((short) -1).putInt(-1).putInt(3).put(payload);
        return checked(batch.array());
    }

    private static byte[] checked(byte[] batch) {
        ByteBuf buffer = Unpooled.wrappedBuffer(batch);
        buffer.setInt(CRC, new RecordBatch(buffer, 0).computeCrc());
        return batch;
    }
}
