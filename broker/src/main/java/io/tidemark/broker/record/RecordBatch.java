package io.tidemark.broker.record;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A record batch of format v2 (magic 2), read in place: a buffer and the index at which the batch starts. It copies
 * nothing and holds no reference count, so it is valid only as long as the buffer.
 *
 * <pre>
 * position  size  field
 *        0     8  base offset                                  not under the checksum
 *        8     4  length of all that follows this field        not under the checksum
 *       12     4  partition leader epoch                       not under the checksum
 *       16     1  magic, 2                                     not under the checksum
 *       17     4  CRC32C of everything from position 21 on
 *       21     2  attributes: 0-2 compression, 3 timestamp type, 4 transactional, 5 control, 6 delete horizon
 *       23     4  last offset delta
 *       27     8  base timestamp (the delete horizon where bit 6 is set)
 *       35     8  max timestamp
 *       43     8  producer id, -1 for none
 *       51     2  producer epoch
 *       53     4  base sequence
 *       57     4  count of records
 *       61     -  records, compressed as a whole where the attributes say so
 * </pre>
 *
 * <p>Methods that read the header need only the first {@link #HEADER_BYTES} bytes in the buffer.
 */
public final class RecordBatch {
    /** The size of the header, that is, the position of the first record. */
    public static final int HEADER_BYTES = 61;

    /** The size of base offset and length, which must be read to find the end of a batch. */
    public static final int LOG_OVERHEAD_BYTES = 12;

    /** The only supported magic. */
    public static final byte MAGIC = 2;

    /** The producer id of a batch without one. */
    public static final long NO_PRODUCER_ID = -1L;

    /** The producer epoch of a batch without one. */
    public static final short NO_PRODUCER_EPOCH = -1;

    /** The base sequence of a batch without one. */
    public static final int NO_SEQUENCE = -1;

    /** The value of a missing timestamp. */
    public static final long NO_TIMESTAMP = -1L;

    /** The value of an unknown partition leader epoch. */
    public static final int NO_LEADER_EPOCH = -1;

    static final int BASE_OFFSET = 0;
    static final int LENGTH = 8;
    static final int LEADER_EPOCH = 12;
    static final int MAGIC_POSITION = 16;
    static final int CRC = 17;
    static final int ATTRIBUTES = 21;
    static final int LAST_OFFSET_DELTA = 23;
    static final int BASE_TIMESTAMP = 27;
    static final int MAX_TIMESTAMP = 35;
    static final int PRODUCER_ID = 43;
    static final int PRODUCER_EPOCH = 51;
    static final int BASE_SEQUENCE = 53;
    static final int RECORD_COUNT = 57;

    static final int COMPRESSION_MASK = 0x07;
    static final int LOG_APPEND_TIME_FLAG = 0x08;
    static final int TRANSACTIONAL_FLAG = 0x10;
    static final int CONTROL_FLAG = 0x20;
    static final int DELETE_HORIZON_FLAG = 0x40;
    private static final int KNOWN_ATTRIBUTES = 0x7f;

    private final ByteBuf buffer;
    private final int start;

    /**
     * @param buffer contains the batch, or at least its header
     * @param start the index of the batch's first byte in the buffer
     */
    public RecordBatch(ByteBuf buffer, int start) {
        this.buffer = buffer;
        this.start = start;
    }

    public long baseOffset() {
        return buffer.getLong(start + BASE_OFFSET);
    }

    /** Returns the offset of the last record, or of the original last record if compaction removed it. */
    public long lastOffset() {
        return baseOffset() + lastOffsetDelta();
    }

    /** Returns the offset after the batch. */
    public long nextOffset() {
        return lastOffset() + 1;
    }

    /** Returns the size of the whole batch, including header and length field, according to the header. */
    public int sizeInBytes() {
        return LOG_OVERHEAD_BYTES + buffer.getInt(start + LENGTH);
    }

    public int partitionLeaderEpoch() {
        return buffer.getInt(start + LEADER_EPOCH);
    }

    public byte magic() {
        return buffer.getByte(start + MAGIC_POSITION);
    }

    /** Returns the stored checksum. */
    public int crc() {
        return buffer.getInt(start + CRC);
    }

    /** Computes the checksum from the bytes. Needs the whole batch. */
    public int computeCrc() {
        CRC32C crc = new CRC32C();
        int from = start + ATTRIBUTES;
        int count = sizeInBytes() - ATTRIBUTES;
        for (ByteBuffer part : buffer.nioBuffers(from, count)) {
            crc.update(part);
        }
        return (int) crc.getValue();
    }

    /** Returns whether size, magic and checksum are correct. Needs the whole batch. */
    public boolean isValid() {
        return sizeInBytes() >= HEADER_BYTES
                && start + sizeInBytes() <= buffer.writerIndex()
                && magic() == MAGIC
                && crc() == computeCrc();
    }

    public short attributes() {
        return buffer.getShort(start + ATTRIBUTES);
    }

    /** @throws CorruptBatchException if the compression type is unknown */
    public CompressionType compressionType() {
        int id = attributes() & COMPRESSION_MASK;
        CompressionType type = CompressionType.forId(id);
        if (type == null) {
            throw new CorruptBatchException("Batch at offset " + baseOffset() + " has compression type " + id
                    + "; expected 0 (none) to 4 (zstd)");
        }
        return type;
    }

    /** Returns whether the batch has this compression type; false if its type is unknown. */
    public boolean isCompressedWith(CompressionType type) {
        return (attributes() & COMPRESSION_MASK) == type.id();
    }

    public TimestampType timestampType() {
        return (attributes() & LOG_APPEND_TIME_FLAG) == 0 ? TimestampType.CREATE_TIME : TimestampType.LOG_APPEND_TIME;
    }

    public boolean isTransactional() {
        return (attributes() & TRANSACTIONAL_FLAG) != 0;
    }

    /** Returns whether this is a control batch, for example a transaction marker. */
    public boolean isControl() {
        return (attributes() & CONTROL_FLAG) != 0;
    }

    /**
     * Returns whether the base timestamp is a delete horizon: the time after which compaction deletes tombstones and
     * markers (KIP-534).
     */
    public boolean hasDeleteHorizon() {
        return (attributes() & DELETE_HORIZON_FLAG) != 0;
    }

    public int lastOffsetDelta() {
        return buffer.getInt(start + LAST_OFFSET_DELTA);
    }

    /** Returns the timestamp to which the records' timestamp deltas refer. */
    public long baseTimestamp() {
        return buffer.getLong(start + BASE_TIMESTAMP);
    }

    public long maxTimestamp() {
        return buffer.getLong(start + MAX_TIMESTAMP);
    }

    public long producerId() {
        return buffer.getLong(start + PRODUCER_ID);
    }

    public boolean hasProducerId() {
        return producerId() > NO_PRODUCER_ID;
    }

    public short producerEpoch() {
        return buffer.getShort(start + PRODUCER_EPOCH);
    }

    public int baseSequence() {
        return buffer.getInt(start + BASE_SEQUENCE);
    }

    /** Returns the sequence number of the last record. After {@link Integer#MAX_VALUE} follows 0. */
    public int lastSequence() {
        int base = baseSequence();
        return base == NO_SEQUENCE ? NO_SEQUENCE : Sequences.add(base, lastOffsetDelta());
    }

    /** Returns the number of records according to the header. */
    public int recordCount() {
        return buffer.getInt(start + RECORD_COUNT);
    }

    /**
     * Returns the records in order, decompressed if necessary. Keys and values are views; if the batch is not
     * compressed, they share its buffer.
     *
     * @throws CorruptBatchException from this method or the iteration, if the records do not match the header
     * @throws CodecMissingException if the codec's library is not on the class path
     */
    public Iterable<LogRecord> records() {
        return () -> RecordIterator.over(this);
    }

    /**
     * Returns the first records of an uncompressed batch, as far as they are complete in its first {@code
     * availableBytes} bytes. The buffer need not contain more of the batch.
     */
    public Iterable<LogRecord> firstRecords(int availableBytes) {
        ByteBuf available = buffer.slice(start + HEADER_BYTES, availableBytes - HEADER_BYTES);
        return () -> RecordIterator.overFirst(this, available.duplicate());
    }

    /** Returns the bytes after the header, compressed or not, as a view. */
    ByteBuf payload() {
        return buffer.slice(start + HEADER_BYTES, sizeInBytes() - HEADER_BYTES);
    }

    /** Returns the whole batch as a view without its own reference count. */
    public ByteBuf bytes() {
        return buffer.slice(start, sizeInBytes());
    }

    /** Returns the first {@link #HEADER_BYTES} bytes, without a copy. */
    public ByteBuf headerBytes() {
        return buffer.slice(start, HEADER_BYTES);
    }

    /** Sets the base offset and the leader epoch. The checksum does not cover them. */
    public void stamp(long baseOffset, int partitionLeaderEpoch) {
        buffer.setLong(start + BASE_OFFSET, baseOffset);
        buffer.setInt(start + LEADER_EPOCH, partitionLeaderEpoch);
    }

    /** Sets the append time as the timestamp of all records and updates the checksum. */
    public void stampLogAppendTime(long appendTimeMs) {
        stampTimestamps(attributes() | LOG_APPEND_TIME_FLAG, appendTimeMs);
    }

    /**
     * Keeps the records' timestamps and sets the greatest of them in the header. Updates the checksum if the header
     * changes.
     */
    void stampCreateTime(long maxTimestamp) {
        if (timestampType() != TimestampType.CREATE_TIME || maxTimestamp() != maxTimestamp) {
            stampTimestamps(attributes() & ~LOG_APPEND_TIME_FLAG, maxTimestamp);
        }
    }

    private void stampTimestamps(int attributes, long maxTimestamp) {
        buffer.setShort(start + ATTRIBUTES, attributes & KNOWN_ATTRIBUTES);
        buffer.setLong(start + MAX_TIMESTAMP, maxTimestamp);
        buffer.setInt(start + CRC, computeCrc());
    }

    @Override
    public String toString() {
        return "RecordBatch[baseOffset=" + baseOffset() + ", lastOffset=" + lastOffset() + ", sizeInBytes="
                + sizeInBytes() + ", leaderEpoch=" + partitionLeaderEpoch() + ", producerId=" + producerId()
                + ", producerEpoch=" + producerEpoch() + ", baseSequence=" + baseSequence() + ", attributes=0x"
                + Integer.toHexString(attributes() & 0xffff) + "]";
    }
}
