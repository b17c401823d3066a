package io.tidemark.broker.log;

import static io.tidemark.broker.log.LogBench.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Named.named;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.record.AppendOrigin;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LazyLogTest {
    private static final TopicPartition LAZY = new TopicPartition("lazy", 0);

    @TempDir
    Path path;

    private static LogBench bench(Path path, boolean preallocate) throws IOException {
        return LogBench.in(
                path,
                "segment.bytes",
                "1048576",
                "segment.index.bytes",
                "1024",
                "preallocate",
                Boolean.toString(preallocate));
    }

    private static PartitionLog lazyLog(LogBench bench) throws IOException {
        return bench.directory.openPartitionLazily(LAZY, bench.topicId, bench.config(), NOW);
    }

    @Test
    void aNewLogNeverWritesIntoAFolderThatExists() throws IOException {
        try (LogBench bench = bench(path, false)) {
            PartitionLog log = lazyLog(bench);
            // On a file system that ignores case, this is the folder of a topic with another spelling.
            Path segment = Files.createDirectory(path.resolve("lazy-0")).resolve("00000000000000000000.log");
            Files.writeString(segment, "of Lazy-0");

            assertThatIOException()
                    .isThrownBy(() -> log.appendAsLeader(LogBench.batch(NOW, "first"), 0, AppendOrigin.CLIENT, NOW))
                    .withMessageContaining("lazy-0 of a new log exists already");
            assertThat(segment).hasContent("of Lazy-0");
            bench.directory.abandon();
        }
    }

    @Test
    void aLogWithoutFilesAnswersLikeAnyEmptyLog() throws IOException {
        try (LogBench bench = bench(path, false)) {
            PartitionLog lazy = lazyLog(bench);

            assertThat(answersOf(lazy)).isEqualTo(answersOf(bench.log));

            bench.directory.writeCheckpoints();
            assertThat(path.resolve("lazy-0")).doesNotExist();
        }
    }

    private static List<Object> answersOf(PartitionLog log) throws IOException {
        log.assignEpochStart(2, 0);
        log.roll(NOW);
        log.localTier().deleteBelow(0);
        log.producers().expire(NOW, 0);
        return Arrays.asList(
                log.sizeInBytes(),
                log.localStartOffset(),
                log.lastStableOffset(0),
                log.endOffsetForEpoch(2),
                log.incrementLogStartOffset(0),
                log.isFlushDue(Long.MAX_VALUE),
                log.applyRetention(0, Long.MAX_VALUE),
                log.appendAsFollower(Unpooled.EMPTY_BUFFER, 2, NOW),
                log.reader().sizeInBytesFrom(0),
                log.reader().maxTimestampOffset(),
                log.reader().abortedTransactions(0, LogSlice.EMPTY),
                log.localTier().segments(),
                log.producers().active());
    }

    @FunctionalInterface
    private interface Change {
        void apply(PartitionLog log) throws IOException;
    }

    static Stream<Named<Change>> changes() {
        return Stream.of(
                named("a follower's append", log -> log.appendAsFollower(LogBench.batch(NOW, "first"), 3, NOW)),
                named("an early write", log -> log.writeEarly(LogBench.batch(NOW, "first"), 3, NOW)),
                named("a restart at another offset", log -> log.truncateFullyAndStartAt(7)),
                named("another topic id", log -> log.adoptTopicId(new Uuid(1, 2))),
                named("a flush", PartitionLog::flush));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anyOtherChangeBringsTheFilesOfAnyOtherLog(Change change) throws IOException {
        try (LogBench bench = bench(path, false)) {
            for (PartitionLog log : List.of(bench.log, lazyLog(bench))) {
                log.assignEpochStart(3, 0);
                change.apply(log);
            }

            assertThat(files("lazy-0")).hasSize(5).isEqualTo(files("orders-0"));
        }
    }

    @Test
    void anEmptyLogThatIsLedReadAndDeletedLeavesNoFolder() throws IOException {
        try (LogBench bench = bench(path, false)) {
            PartitionLog log = lazyLog(bench);
            log.assignEpochStart(0, 0);
            log.truncateTo(0);
            log.applyRetention(0, NOW);
            assertThat(log.reader().read(0, 1_000, 0, true).isEmpty()).isTrue();
            assertThat(log.reader().offsetForTimestamp(NOW)).isNull();

            bench.directory.deletePartition(LAZY);

            assertThat(path).isDirectoryNotContaining("glob:**/lazy*");
            assertThat(bench.directory.partition(LAZY)).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstRecordBringsTheFilesOfAnyOtherLog(boolean preallocate) throws IOException {
        try (LogBench bench = bench(path, preallocate)) {
            for (PartitionLog log : List.of(bench.log, lazyLog(bench))) {
                log.assignEpochStart(0, 0);
                log.assignEpochStart(3, 0);
                log.appendAsLeader(LogBench.batch(NOW, "first"), 3, AppendOrigin.CLIENT, NOW);
            }

            assertThat(files("lazy-0")).hasSize(5).isEqualTo(files("orders-0"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCleanShutdownBringsTheFilesOfAnyOtherLog(boolean preallocate) throws IOException {
        try (LogBench bench = bench(path, preallocate)) {
            bench.log.assignEpochStart(2, 0);
            lazyLog(bench).assignEpochStart(2, 0);

            bench.directory.close(5);

            assertThat(files("lazy-0")).hasSize(5).isEqualTo(files("orders-0"));
        }
    }

    @Test
    void aCrashKeepsTheRecordsOfALogThatWasLazy() throws IOException {
        try (LogBench bench = bench(path, false)) {
            lazyLog(bench).appendAsLeader(LogBench.batch(NOW, "first"), 0, AppendOrigin.CLIENT, NOW);

            bench.crash();

            assertThat(LogBench.valuesFrom(lazyLog(bench), 0)).containsExactly("first");
        }
    }

    /** Returns the size and a hash of each file by its name. */
    private Map<String, String> files(String folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(path.resolve(folder))) {
            for (Path file : all.toList()) {
                byte[] content = Files.readAllBytes(file);
                files.put(file.getFileName().toString(), content.length + " bytes, " + Arrays.hashCode(content));
            }
        }
        return files;
    }
}
