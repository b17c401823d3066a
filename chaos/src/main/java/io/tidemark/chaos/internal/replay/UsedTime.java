package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.forks.BuildRun;
import io.tidemark.chaos.internal.engine.forks.FolderLock;
import io.tidemark.chaos.internal.engine.forks.StartOfRun;
import io.tidemark.chaos.internal.time.SystemTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * How long any replay of a run has been running, so that parallel ones count once. The JVMs and the test plans of a run share it in a
 * file beside their report. While an own replay runs, the time grows with the clock, so the file is needed only at its beginning and
 * its end. Thread-safe.
 */
final class UsedTime {
    /** Its lines are the used milliseconds, the time at which they were counted, and the process id of each running replay. */
    private static final String FILE = ".replay-time";

    private final Supplier<Optional<Path>> folders;
    private long usedNanos;
    private long sinceNanos;
    private int running;

    /** @param folders returns nothing if the time is not shared */
    UsedTime(Supplier<Optional<Path>> folders) {
        this.folders = folders;
    }

    synchronized Duration soFar() {
        return Duration.ofNanos(usedNanos + (running > 0 ? SystemTime.nanos() - sinceNanos : 0));
    }

    /** Notes that the replays of a test begin or end. */
    synchronized void onReplays(boolean begin) {
        long ofRunNanos = Duration.ofMillis(usedMsOfRun(begin)).toNanos();
        usedNanos = Math.max(soFar().toNanos(), ofRunNanos);
        sinceNanos = SystemTime.nanos();
        running += begin ? 1 : -1;
    }

    private long usedMsOfRun(boolean begin) {
        try {
            Path folder = folders.get().orElse(null);
            Optional<BuildRun> run = folder == null ? Optional.empty() : BuildRun.current();
            return folder == null
                    ? 0
                    : FolderLock.hold(folder, () -> count(folder.resolve(FILE), StartOfRun.in(folder, run), begin));
        } catch (IOException | IllegalArgumentException e) {
            // The report says that its folder cannot be used.
            LoggerFactory.getLogger(UsedTime.class).debug("Cannot share the time of the replays", e);
            return 0;
        }
    }

    private static long count(Path file, StartOfRun run, boolean begin) throws IOException {
        long nowMs = SystemTime.now().toEpochMilli();
        List<String> lines = run.hasWritten(file) ? Files.readAllLines(file) : List.of();
        List<Long> numbers = lines.size() >= 2 && lines.stream().allMatch(line -> line.matches("\\d{1,15}"))
                ? lines.stream().map(Long::valueOf).toList()
                : List.of(0L, nowMs);
        List<Long> jvms = new ArrayList<>(numbers.subList(2, numbers.size()));
        // A JVM that was killed has not noted its end.
        jvms.removeIf(id -> ProcessHandle.of(id).isEmpty());
        long usedMs = numbers.get(0) + (jvms.isEmpty() ? 0 : Math.max(0, nowMs - numbers.get(1)));
        Long own = ProcessHandle.current().pid();
        if (begin) {
            jvms.add(own);
        } else {
            jvms.remove(own);
        }
        jvms.addAll(0, List.of(usedMs, nowMs));
        Files.write(file, jvms.stream().map(String::valueOf).toList());
        return usedMs;
    }
}
