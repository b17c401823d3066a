package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests an application that writes to a file and runs as a separate process, which is killed. */
@Tag("slow")
@Timeout(300)
class ProcessPipelineIT {
    private static final int RECORDS = 30;

    @TempDir
    Path folder;

    @Tag("long")
    @Test
    void programThatFindsWhatItHasWrittenHolds() throws Exception {
        ExactlyOnceVerdict verdict = run("commit-last");

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
        assertThat(verdict.killsAtWork()).isPositive();
    }

    @Test
    void programThatCommitsBeforeItWritesLoses() throws Exception {
        ExactlyOnceVerdict verdict = run("commit-first");

        assertThat(verdict.kinds()).as(verdict.report()).containsExactly(Kind.LOST);
    }

    @Tag("long")
    @Test
    void programThatMarksARecordBeforeItWritesLosesBetweenFetchAndCommit() throws Exception {
        Files.createFile(folder.resolve("seen"));

        ExactlyOnceVerdict verdict = run("mark-first");

        assertThat(verdict.kinds()).as(verdict.report()).containsExactly(Kind.LOST);
    }

    @Test
    @Tag("long")
    void programThatCrashesBeforeTheFirstFaultDoesNotHold() throws Exception {
        ExactlyOnceVerdict verdict = run("crash-once");

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.report().replaceAll("\\s+", " "))
                .contains("instance 0 has ended before the first fault", "no price list");
    }

    @Test
    void programThatDoesNotRunIsNamedWithWhatItPrinted() {
        assertThatThrownBy(() -> run("commit-last", "no such folder/bills"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(FileBilling.class.getName(), "soon after its start", "NoSuchFileException");
    }

    private ExactlyOnceVerdict run(String mode) throws Exception {
        Files.createFile(folder.resolve("bills"));
        return run(mode, "bills");
    }

    private ExactlyOnceVerdict run(String mode, String file) throws Exception {
        Path bills = folder.resolve(file);
        try (Cluster cluster =
                Cluster.builder().topic("orders", topic -> topic.partitions(2)).start()) {
            return ExactlyOnce.on(cluster)
                    .from("orders")
                    .toSink(() -> lines(bills))
                    .group("billing")
                    .records(RECORDS)
                    .pipeline(
                            1,
                            instance -> Pipeline.process(
                                    FileBilling.class,
                                    instance.bootstrapServers(),
                                    instance.input(),
                                    instance.group(),
                                    bills.toString(),
                                    mode))
                    .verdict();
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
