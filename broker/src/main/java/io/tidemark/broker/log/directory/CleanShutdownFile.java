package io.tidemark.broker.log.directory;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.ParseException;

/**
 * The file {@code .kafka_cleanshutdown}. It exists only while a log directory is cleanly shut down, and contains the
 * epoch of the broker that closed it, as JSON: {@code {"version":0,"brokerEpoch":7}}.
 *
 * <p>Crash policy: written last, when all logs are durable. Deleted durably before the first log is opened; if it came
 * back after a power loss, a torn log would be trusted. If it is lost, the next start runs a recovery that was not
 * necessary.
 *
 * @param present whether the file existed
 * @param brokerEpoch the epoch in the file, or -1
 */
public record CleanShutdownFile(boolean present, long brokerEpoch) {
    public static final String FILE_NAME = ".kafka_cleanshutdown";

    public static CleanShutdownFile read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        if (!disk.exists(file)) {
            return new CleanShutdownFile(false, -1);
        }
        try {
            JsonValue json = JsonReader.readFirst(new String(disk.readAll(file), StandardCharsets.UTF_8));
            return new CleanShutdownFile(
                    true, Long.parseLong(json.path("brokerEpoch").text()));
        } catch (ParseException | NumberFormatException hasNoEpoch) {
            return new CleanShutdownFile(true, -1);
        }
    }

    public static void delete(Disk disk, Path directory) throws IOException {
        disk.delete(directory.resolve(FILE_NAME));
        disk.forceDirectory(directory);
    }

    public static void write(Disk disk, Path directory, long brokerEpoch) throws IOException {
        String text = "{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}";
        disk.replace(directory.resolve(FILE_NAME), text.getBytes(StandardCharsets.UTF_8));
    }
}
