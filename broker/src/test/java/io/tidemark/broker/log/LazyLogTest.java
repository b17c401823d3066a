package io.tidemark.broker.log;

import static io.tidemark.broker.log.LogBench.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
    void aNewLogOnlyLooksForAFolderThatAnotherSpellingOfItsTopicMayHave() throws IOException {
        try (LogBench bench = bench(path, false)) {
            for (String folder : List.of("Orders-0", "lazy-0")) {
                // A file system that ignores case has the first one already, as the folder of orders-0.
                if (Files.notExists(path.resolve(folder))) {
                    Path metadata = Files.createDirectory(path.resolve(folder)).resolve("partition.metadata");
                    Files.copy(bench.file("partition.metadata"), metadata);
                }
            }

            assertThat(lazyLog(bench).hasFolder()).isFalse();
            assertThatIOException()
                    .isThrownBy(() -> bench.directory.openPartitionLazily(
                            new TopicPartition("Orders", 0), new Uuid(1, 2), bench.config(), NOW))
                    .withMessageContaining("belongs to topic id");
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
