package io.tidemark.internal.observe.recording;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.Uuid;
import io.tidemark.internal.nodes.journal.HighWatermarks;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The zip file of a recording, open for reading.
 *
 * <pre>
 * recording.properties     format, cluster.id, start.ms, end.ms, config.NAME for the configs of the nodes, and
 *                          hidden.NAME for those that are left out as secrets; early files have none of these
 * metadata.log             the batches of the metadata log, from offset 0
 * TOPIC_ID-N.log           the batches of partition N
 * TOPIC_ID-N.watermarks    its high watermarks over time
 * checksums                the size and the CRC of each log and each file of high watermarks; early files have none
 * </pre>
 *
 * <p>Each entry is checked when it is read. The message of an {@link IOException} names the entry and the damage.
 */
public final class RecordingFile implements Closeable {
    static final String PROPERTIES = "recording.properties";
    static final String METADATA = "metadata.log";
    static final String CHECKSUMS = "checksums";
    static final String LOG = ".log";
    static final String WATERMARKS = ".watermarks";

    private static final String FORMAT = "1";
    private static final String CONFIG = "config.";
    private static final String HIDDEN = "hidden.";
    private static final Pattern PARTITION_LOG = Pattern.compile("([\\w-]{22}-\\d+)\\.log");

    /** Well above what {@code HighWatermarks} keeps. */
    private static final int MAX_WATERMARK_BYTES = 1024 * 1024;

    private final ZipFile zip;
    private @Nullable Checksums checksums;

    /**
     * The content of {@code recording.properties}.
     *
     * @param startMs the time of the first event in the evidence, by the cluster's clock in milliseconds since 1970
     * @param endMs the time at which the recording was saved
     * @param hidden the names of the configs that are left out as secrets
     */
    public record Header(String clusterId, long startMs, long endMs, Map<String, String> config, Set<String> hidden) {
        void writeTo(OutputStream out) throws IOException {
            Properties all = new Properties();
            all.setProperty("format", FORMAT);
            all.setProperty("cluster.id", clusterId);
            all.setProperty("start.ms", Long.toString(startMs));
            all.setProperty("end.ms", Long.toString(endMs));
            config.forEach((name, value) -> all.setProperty(CONFIG + name, value));
            hidden.forEach(name -> all.setProperty(HIDDEN + name, ""));
            all.store(out, null);
        }
    }

    public RecordingFile(Path file) throws IOException {
        this.zip = new ZipFile(file.toFile());
    }

    static String nameOf(Uuid topicId, int partition) {
        return topicId + "-" + partition;
    }

    public Header header() throws IOException {
        Map<String, String> all = properties();
        if (!FORMAT.equals(all.get("format"))) {
            throw new IOException("it has the format [" + all.get("format") + "], and this version reads " + FORMAT);
        }
        Map<String, String> config = new TreeMap<>();
        Set<String> hidden = new TreeSet<>();
        all.forEach((name, value) -> {
            if (name.startsWith(CONFIG)) {
                config.put(name.substring(CONFIG.length()), value);
            } else if (name.startsWith(HIDDEN)) {
                hidden.add(name.substring(HIDDEN.length()));
            }
        });
        Header header = new Header(
                all.getOrDefault("cluster.id", ""), time(all, "start.ms"), time(all, "end.ms"), config, hidden);
        if (header.clusterId().isBlank()) {
            throw damaged(PROPERTIES, "it has no cluster.id");
        }
        return header;
    }

    private Map<String, String> properties() throws IOException {
        byte[] content = read(entry(PROPERTIES), UserText.MAX_BYTES);
        try {
            return UserText.properties(content);
        } catch (IOException e) {
            throw damaged(PROPERTIES, String.valueOf(e.getMessage()));
        }
    }

    private static long time(Map<String, String> properties, String name) throws IOException {
        String value = UserText.strip(properties.getOrDefault(name, ""));
        if (!value.matches("-?\\d{1,15}")) {
            throw damaged(PROPERTIES, name + " is [" + value + "]; expected milliseconds since 1970");
        }
        return Long.parseLong(value);
    }

    /** Checks that the file has the entries of exactly these partitions, which are those at the end of its metadata log. */
    void requirePartitions(Set<String> names) throws IOException {
        for (String name : names) {
            entry(name + LOG);
            entry(name + WATERMARKS);
        }
        for (ZipEntry entry : Collections.list(zip.entries())) {
            Matcher log = PARTITION_LOG.matcher(entry.getName());
            if (log.matches() && !names.contains(log.group(1))) {
                throw damaged(METADATA, "it ends before the partition of [" + entry.getName() + "] was created");
            }
        }
    }

    boolean has(String name) {
        return zip.getEntry(name) != null;
    }

    HighWatermarks highWatermarks(String name) throws IOException {
        byte[] content = readAsSaved(name, MAX_WATERMARK_BYTES);
        if (content.length % (2 * Long.BYTES) != 1) {
            throw damaged(name, "it ends inside a value, at byte " + content.length);
        }
        return HighWatermarks.of(content);
    }

    /** Returns the batches of a log, which are intact and in the order of their offsets. */
    List<RecordBatch> batches(String name) throws IOException {
        byte[] content = readAsSaved(name, maxLogBytes());
        List<RecordBatch> batches = new ArrayList<>();
        int position = 0;
        long nextOffset = 0;
        try {
            for (RecordBatch batch : RecordBatches.of(Unpooled.wrappedBuffer(content))) {
                if (!batch.isValid()) {
                    throw damaged(name, "the batch at byte " + position + " has a wrong checksum");
                }
                if (batch.baseOffset() < nextOffset || batch.nextOffset() <= batch.baseOffset()) {
                    throw damaged(
                            name,
                            "the batch at byte " + position + " has the offset " + batch.baseOffset()
                                    + ", after one that ends at " + nextOffset);
                }
                batches.add(batch);
                position += batch.sizeInBytes();
                nextOffset = batch.nextOffset();
            }
        } catch (CorruptBatchException e) {
            throw damaged(name, String.valueOf(e.getMessage()));
        }
        if (position != content.length) {
            throw damaged(name, "it ends inside the batch at byte " + position);
        }
        return batches;
    }

    private static long maxLogBytes() {
        return Math.min(Integer.MAX_VALUE / 2, Runtime.getRuntime().maxMemory() / 4);
    }

    private byte[] readAsSaved(String name, long maxBytes) throws IOException {
        ZipEntry entry = entry(name);
        byte[] content = read(entry, maxBytes);
        if (checksums == null && has(CHECKSUMS)) {
            checksums = Checksums.of(read(entry(CHECKSUMS), maxLogBytes() / 8));
        }
        if (checksums != null) {
            checksums.check(entry);
        }
        return content;
    }

    private ZipEntry entry(String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new IOException("it does not contain [" + name + "]");
        }
        return entry;
    }

    /** {@link ZipFile} checks neither the size nor the CRC of an entry. */
    private byte[] read(ZipEntry entry, long maxBytes) throws IOException {
        if (entry.getSize() < 0 || entry.getSize() > maxBytes) {
            throw new IOException("[" + entry.getName() + "] has " + entry.getSize() + " bytes, and the limit "
                    + (entry.getName().endsWith(LOG) ? "with this JVM's heap " : "") + "is " + maxBytes);
        }
        byte[] content = new byte[(int) entry.getSize()];
        boolean hasItsSize;
        try (InputStream in = zip.getInputStream(entry)) {
            hasItsSize = in.readNBytes(content, 0, content.length) == content.length && in.read() < 0;
        } catch (ZipException | EOFException e) {
            throw damaged(entry.getName(), "it cannot be unpacked: " + e.getMessage());
        }
        CRC32 crc = new CRC32();
        crc.update(content);
        if (!hasItsSize || crc.getValue() != entry.getCrc()) {
            throw damaged(
                    entry.getName(), "its content does not have the size and the checksum that the zip file lists");
        }
        return content;
    }

    static IOException damaged(String entry, String damage) {
        return new IOException("[" + entry + "] is damaged: " + damage + ". Use another copy of the file");
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
