package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.forks.BuildRun;
import io.tidemark.chaos.internal.engine.forks.StartOfRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsedTimeTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long ALIVE = ProcessHandle.current().pid();
    private static final long KILLED = Integer.MAX_VALUE;

    @TempDir
    Path folder;

    /** Writes what other JVMs of this run have counted some time ago, and returns the file. */
    static Path write(Path folder, Duration used, Duration ago, long... running) {
        try {
            StartOfRun.in(folder, BuildRun.current());
            LongStream times = LongStream.of(used.toMillis(), System.currentTimeMillis() - ago.toMillis());
            return Files.write(
                    folder.resolve(".replay-time"),
                    LongStream.concat(times, LongStream.of(running))
                            .mapToObj(String::valueOf)
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long hoursAtNextReplay() {
        UsedTime time = new UsedTime(() -> Optional.of(folder));
        time.onReplays(true);
        time.onReplays(false);
        return time.soFar().toHours();
    }

    @Test
    void timeBetweenReplaysDoesNotCount() {
        write(folder, HOUR.multipliedBy(2), HOUR);

        assertThat(hoursAtNextReplay()).isEqualTo(2);
        assertThat(hoursAtNextReplay()).isEqualTo(2);
    }

    @Test
    void replaysThatRunInOtherJvmsCountOnce() {
        write(folder, HOUR.multipliedBy(2), HOUR, ALIVE, ALIVE);

        assertThat(hoursAtNextReplay()).isEqualTo(3);
    }

    @Test
    void killedJvmUsesNoFurtherTime() {
        write(folder, HOUR.multipliedBy(2), HOUR, KILLED);

        assertThat(hoursAtNextReplay()).isEqualTo(2);
    }

    @Test
    void fileOfAnEarlierRunDoesNotCount() throws IOException {
        Files.setLastModifiedTime(write(folder, HOUR, HOUR, ALIVE), FileTime.fromMillis(0));

        assertThat(hoursAtNextReplay()).isZero();
    }

    @Test
    void damagedFileDoesNotCount() throws IOException {
        Files.writeString(write(folder, HOUR, HOUR), "36000000\nlater");

        assertThat(hoursAtNextReplay()).isZero();
    }
}
