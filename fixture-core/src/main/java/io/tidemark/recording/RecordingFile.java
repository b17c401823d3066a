package io.tidemark.recording;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.broker.types.Uuid;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The zip file of a recording, open for reading.
 *
 * <pre>
 * recording.properties     format, cluster.id, start.ms, end.ms, and config.NAME for the configs of the nodes
 * metadata.log             the batches of the metadata log, from offset 0
 * TOPIC_ID-N.log           the batches of partition N
 * TOPIC_ID-N.watermarks    its high watermarks over time
 * </pre>
 */
public final class RecordingFile implements Closeable {
    static final String PROPERTIES = "recording.properties";
    static final String METADATA = "metadata.log";
    static final String LOG = ".log";
    static final String WATERMARKS = ".watermarks";

    private static final String FORMAT = "1";
    private static final String CONFIG = "config.";

    private final ZipFile zip;

    /**
     * The content of {@code recording.properties}.
     *
     * @param startMs the time of the first event in the evidence, by the cluster's clock in milliseconds since 1970
     * @param endMs the time at which the recording was saved
     */
    public record Header(String clusterId, long startMs, long endMs, Map<String, String> config) {
        void writeTo(OutputStream out) throws IOException {
            Properties all = new Properties();
            all.setProperty("format", FORMAT);
            all.setProperty("cluster.id", clusterId);
            all.setProperty("start.ms", Long.toString(startMs));
            all.setProperty("end.ms", Long.toString(endMs));
            config.forEach((name, value) -> all.setProperty(CONFIG + name, value));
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
        Properties all = new Properties();
        all.load(new ByteArrayInputStream(read(PROPERTIES)));
        if (!FORMAT.equals(all.getProperty("format"))) {
            throw new IOException(
                    "it has the format [" + all.getProperty("format") + "], and this version reads " + FORMAT);
        }
        Map<String, String> config = new TreeMap<>();
        for (String name : all.stringPropertyNames()) {
            if (name.startsWith(CONFIG)) {
                config.put(name.substring(CONFIG.length()), all.getProperty(name));
            }
        }
        return new Header(
                all.getProperty("cluster.id", ""),
                Long.parseLong(all.getProperty("start.ms")),
                Long.parseLong(all.getProperty("end.ms")),
                config);
    }

    boolean has(String name) {
        return zip.getEntry(name) != null;
    }

    byte[] read(String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new IOException("it does not contain [" + name + "]");
        }
        long mostBytes = Math.min(Integer.MAX_VALUE / 2, Runtime.getRuntime().maxMemory() / 4);
        if (entry.getSize() > mostBytes) {
            throw new IOException(
                    "[" + name + "] has " + entry.getSize() + " bytes, and this JVM's heap allows " + mostBytes);
        }
        try (InputStream in = zip.getInputStream(entry)) {
            return in.readNBytes((int) entry.getSize());
        }
    }

    RecordBatches batches(String name) throws IOException {
        return RecordBatches.of(Unpooled.wrappedBuffer(read(name)));
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
