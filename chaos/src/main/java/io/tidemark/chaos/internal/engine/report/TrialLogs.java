package io.tidemark.chaos.internal.engine.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.content.secrets.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes what the application prints to a file for each trial. The text waits in memory until {@link #save}, so that no thread of
 * the application pays for the search for secrets. Thread-safe.
 */
final class TrialLogs extends OutputStream {
    static final int MOST_BYTES = 4 << 20;
    private static final int LONGEST_NAME = 40;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*+m");

    /** The head of a stack trace. Its message may have further lines, but none that is the head of another exception. */
    private static final Pattern STACK_TRACE = Pattern.compile(
            "(?m)(?<![\\w.$])([\\w.$]{0,200}(?:Exception|Error)\\b.{0,400}+).*+\\R(?:(?![\\w$]++(?:\\.[\\w$]++)++(?<=Exception|Error)\\b).*+\\R){0,3}?(?:\\S{1,200}: )?[ \\t]++at ");

    private final Path folder;
    private final Supplier<Secrets> secrets;
    private final Map<String, String> files = new LinkedHashMap<>();
    private final Buffer buffer = new Buffer();
    private String trial = "before the trials";
    private Optional<String> exception = Optional.empty();

    /** Removes the logs of an earlier run. */
    TrialLogs(Path folder, Supplier<Secrets> secrets) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.secrets = secrets;
        try (Stream<Path> old = Files.list(folder)) {
            for (Path file : old.filter(one -> one.toString().endsWith(".log")).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public void write(int next) {
        write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        buffer.add(bytes, from, length);
    }

    synchronized void begin(String name) {
        save();
        buffer.renew();
        trial = name;
        exception = Optional.empty();
    }

    /** Writes the complete lines. */
    synchronized void save() {
        String text = buffer.takeLines();
        if (text.isBlank()) {
            return;
        }
        Secrets known = secrets.get();
        String shown = known.hideInLog(COLOUR.matcher(text).replaceAll(""));
        exception = exception.or(() -> STACK_TRACE
                .matcher(shown)
                .results()
                .map(found -> found.group(1))
                .findFirst());
        try {
            Files.write(
                    folder.resolve(files.computeIfAbsent(trial, name -> fileOf(known.hide(name)))),
                    shown.getBytes(UTF_8),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            // A full disk fails no test, and the page links no log that is incomplete.
            files.remove(trial);
        }
    }

    private String fileOf(String name) {
        String plain = name.replaceAll("[^A-Za-z0-9]+", "-");
        return String.format(
                Locale.ROOT, "%02d-%s.log", files.size(), plain.substring(0, Math.min(plain.length(), LONGEST_NAME)));
    }

    /** Returns the head of the first stack trace of this trial. */
    synchronized Optional<String> firstException() {
        save();
        return exception;
    }

    /** Returns the address of each file from the page, by the name of its trial. */
    synchronized Map<String, String> links() {
        save();
        Secrets known = secrets.get();
        Map<String, String> links = new LinkedHashMap<>();
        files.forEach((name, file) -> links.put(known.hide(name), folder.getFileName() + "/" + file));
        return links;
    }

    /** Goes over all files again, because a value may have become known as a secret after a line with it was written. */
    @Override
    public synchronized void close() {
        write('\n');
        save();
        Secrets known = secrets.get();
        for (String name : files.values()) {
            Path file = folder.resolve(name);
            try {
                String written = new String(Files.readAllBytes(file), UTF_8);
                String shown = known.hideValues(written);
                if (!shown.equals(written)) {
                    Files.write(file, shown.getBytes(UTF_8));
                }
            } catch (IOException e) {
                // Better no log than one with a secret.
                var _ = file.toFile().delete();
            }
        }
    }

    private static final class Buffer {
        private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int room = MOST_BYTES;

        synchronized void add(byte[] more, int from, int length) {
            if (length <= room) {
                bytes.write(more, from, length);
                room -= length;
            } else if (room >= 0) {
                room = -1;
                bytes.writeBytes(
                        ("...\nThe rest is left out: a trial keeps " + (MOST_BYTES >> 20) + " MB of its log.\n")
                                .getBytes(UTF_8));
            }
        }

        synchronized void renew() {
            room = MOST_BYTES;
        }

        /** The rest of a line stays, because half a secret would not be recognized. */
        synchronized String takeLines() {
            byte[] all = bytes.toByteArray();
            int end = all.length;
            while (end > 0 && all[end - 1] != '\n') {
                end--;
            }
            bytes = new ByteArrayOutputStream();
            bytes.write(all, end, all.length - end);
            return new String(all, 0, end, UTF_8);
        }
    }
}
