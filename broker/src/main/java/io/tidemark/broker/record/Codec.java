package io.tidemark.broker.record;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.xxhash.XXHashFactory;
import org.xerial.snappy.SnappyInputStream;
import org.xerial.snappy.SnappyOutputStream;

/**
 * Compresses and decompresses the records of a batch. Gzip is part of the JDK; the other codecs come from the libraries
 * that kafka-clients depends on. These libraries are optional: their classes are loaded when the first batch needs
 * them, and if they are missing, the error names the artifact to add.
 */
public final class Codec {
    private static final int COPY_BYTES = 16 * 1024;
    private static final int GZIP_BYTES = 8 * 1024;
    private static final int LEAST_BYTES = 256;

    /**
     * The decompressed size that is allowed for every batch, however small it is; by default twice the memory of a
     * producer.
     */
    private static final int ALLOWED_BYTES = 64 * 1024 * 1024;

    /** For larger batches, the allowed ratio of the decompressed to the compressed size. */
    private static final int ALLOWED_TIMES = 32;

    private Codec() {}

    /**
     * Decompresses records. The buffer grows with the data, so a batch that only claims a large size allocates nothing.
     * Unlike Kafka, which decompresses any amount, this limits the size, because the result is kept in memory.
     *
     * @return the same buffer if the records are not compressed, else a new one on the heap
     * @throws CorruptBatchException if the bytes are not valid for this compression type, or the result is too large
     * @throws CodecMissingException if the codec's library is not on the class path
     */
    public static ByteBuf decompress(CompressionType type, ByteBuf compressed) {
        long allowed = Math.max(ALLOWED_BYTES, (long) ALLOWED_TIMES * compressed.readableBytes());
        return decompress(type, compressed, (int) Math.min(allowed, Integer.MAX_VALUE - COPY_BYTES));
    }

    static ByteBuf decompress(CompressionType type, ByteBuf compressed, int allowedBytes) {
        if (type == CompressionType.NONE) {
            return compressed;
        }
        ByteBuf plain = Unpooled.buffer(Math.max(LEAST_BYTES, Math.min(allowedBytes, compressed.readableBytes() * 2)));
        InputStream in = open(type, compressed);
        try {
            byte[] part = new byte[COPY_BYTES];
            for (int count = read(type, in, part); count >= 0; count = read(type, in, part)) {
                if (plain.readableBytes() + count > allowedBytes) {
                    throw new CorruptBatchException("Records of " + compressed.capacity() + " bytes compressed with "
                            + type.typeName() + " have more than " + allowedBytes + " bytes after decompression");
                }
                plain.writeBytes(part, 0, count);
            }
            return plain;
        } finally {
            close(in);
        }
    }

    /**
     * Opens a stream that decompresses records. Read it with {@link #read} and close it with {@link #close}, because
     * some codecs use memory outside of the heap.
     *
     * @throws UndecodableRecordsException if the first bytes are not valid for this compression type
     * @throws CodecMissingException if the codec's library is not on the class path
     */
    static InputStream open(CompressionType type, ByteBuf compressed) {
        if (type == CompressionType.SNAPPY) {
            SnappyBlockSizes.check(compressed);
        }
        try {
            return reader(type, new ByteBufInputStream(compressed));
        } catch (IOException | RuntimeException e) {
            throw undecodable(type, e);
        } catch (LinkageError e) {
            throw missing(type, e);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Error e) {
            throw undecodable(type, e);
        }
    }

    /**
     * Reads and decompresses the next bytes.
     *
     * @return the number of bytes read, -1 at the end
     * @throws UndecodableRecordsException if the bytes are not valid for this compression type
     */
    static int read(CompressionType type, InputStream in, byte[] target) {
        try {
            return in.read(target, 0, target.length);
        } catch (IOException | RuntimeException e) {
            throw undecodable(type, e);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Error e) {
            throw undecodable(type, e);
        }
    }

    static void close(InputStream in) {
        try {
            in.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Closing a decompression stream failed", e);
        }
    }

    /**
     * Converts an exception of a codec's library. The libraries report damage with many types; Snappy even with an
     * {@link Error}.
     */
    private static UndecodableRecordsException undecodable(CompressionType type, Throwable cause) {
        return new UndecodableRecordsException(
                "Records cannot be decompressed with " + type.typeName() + ": " + cause.getMessage(), cause);
    }

    /** Compresses records. Returns a new buffer on the heap, or the same buffer for {@link CompressionType#NONE}. */
    static ByteBuf compress(Compression compression, ByteBuf plain) {
        CompressionType type = compression.type();
        if (type == CompressionType.NONE) {
            return plain;
        }
        ByteBuf compressed = Unpooled.buffer(Math.max(LEAST_BYTES, plain.readableBytes() / 2));
        try (OutputStream out = writer(compression, new ByteBufOutputStream(compressed))) {
            plain.getBytes(plain.readerIndex(), out, plain.readableBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("Compression with " + type.typeName() + " failed", e);
        } catch (LinkageError e) {
            throw missing(type, e);
        }
        return compressed;
    }

    private static InputStream reader(CompressionType type, InputStream from) throws IOException {
        return switch (type) {
            case NONE -> from;
            case GZIP -> new GZIPInputStream(from, GZIP_BYTES);
            case SNAPPY -> Snappy.reader(from);
            case LZ4 -> Lz4.reader(from);
            case ZSTD -> Zstd.reader(from);
        };
    }

    static OutputStream writer(Compression compression, OutputStream to) throws IOException {
        return switch (compression.type()) {
            case NONE -> to;
            case GZIP -> new LevelGzipStream(to, compression.level());
            case SNAPPY -> Snappy.writer(to);
            case LZ4 -> Lz4.writer(to, compression);
            case ZSTD -> Zstd.writer(to, compression.level());
        };
    }

    static CodecMissingException missing(CompressionType type, LinkageError cause) {
        return new CodecMissingException(type, artifact(type), cause);
    }

    private static String artifact(CompressionType type) {
        return switch (type) {
            case NONE, GZIP -> "the JDK's java.base";
            case SNAPPY -> "org.xerial.snappy:snappy-java";
            case LZ4 -> "at.yawk.lz4:lz4-java";
            case ZSTD -> "com.github.luben:zstd-jni";
        };
    }

    private static final class LevelGzipStream extends GZIPOutputStream {
        LevelGzipStream(OutputStream to, int level) throws IOException {
            super(to);
            def.setLevel(level);
        }
    }

    // One class for each library, so that using one codec does not load the others.

    private static final class Snappy {
        static InputStream reader(InputStream from) throws IOException {
            return new SnappyInputStream(from);
        }

        static OutputStream writer(OutputStream to) {
            return new SnappyOutputStream(to);
        }
    }

    private static final class Lz4 {
        private static final long UNKNOWN_SIZE = -1;

        /** As in Kafka. The writer and every reader of a batch allocate two blocks, however small the batch is. */
        private static final LZ4FrameOutputStream.BLOCKSIZE BLOCK_SIZE = LZ4FrameOutputStream.BLOCKSIZE.SIZE_64KB;

        static InputStream reader(InputStream from) throws IOException {
            // Kafka's clients write and read a single frame.
            return new LZ4FrameInputStream(from, true);
        }

        static OutputStream writer(OutputStream to, Compression compression) throws IOException {
            if (compression.hasDefaultLevel()) {
                // As in Kafka, the default level stands for the fast compressor, which has no levels.
                return new LZ4FrameOutputStream(to, BLOCK_SIZE);
            }
            return new LZ4FrameOutputStream(
                    to,
                    BLOCK_SIZE,
                    UNKNOWN_SIZE,
                    LZ4Factory.fastestInstance().highCompressor(compression.level()),
                    XXHashFactory.fastestInstance().hash32(),
                    LZ4FrameOutputStream.FLG.Bits.BLOCK_INDEPENDENCE);
        }
    }

    private static final class Zstd {
        static InputStream reader(InputStream from) throws IOException {
            return new ZstdInputStreamNoFinalizer(from, RecyclingBufferPool.INSTANCE);
        }

        static OutputStream writer(OutputStream to, int level) throws IOException {
            return new ZstdOutputStream(to, level);
        }
    }
}
