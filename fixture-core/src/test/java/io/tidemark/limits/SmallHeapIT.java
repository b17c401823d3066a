package io.tidemark.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.nodes.account.ManyRecords;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs programs in a JVM with a heap of 256 MB, which ends at its first OutOfMemoryError. */
class SmallHeapIT {
    @Test
    void inputBeyondALimitIsRefusedOnEveryRouteAndTheClusterServesOn(@TempDir Path folder) throws Exception {
        assertThat(outputOf(BeyondTheLimits.class, folder)).contains(BeyondTheLimits.DONE);
    }

    @Test
    @Tag("long")
    void accountOfManyRecordsStaysSmallAndNamesTheLastRefusal(@TempDir Path folder) throws Exception {
        assertThat(outputOf(ManyRecords.class, folder))
                .contains("refused with MESSAGE_TOO_LARGE", "lacks the older writes of clients")
                .doesNotContain("truncated", "skipped", "lacks the causes");
    }

    @Test
    @Tag("long")
    void assertionsStreamATopicLargerThanTheHeapOrRefuseIt(@TempDir Path folder) throws Exception {
        assertThat(outputOf(TopicLargerThanTheHeap.class, folder)).contains(TopicLargerThanTheHeap.DONE);
    }

    private static String outputOf(Class<?> program, Path folder) throws Exception {
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        program.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = command.start();
        try {
            process.waitFor(4, TimeUnit.MINUTES);
        } finally {
            process.destroyForcibly().waitFor();
        }

        String printed = Files.readString(output, StandardCharsets.ISO_8859_1);
        assertThat(process.exitValue()).as(printed).isZero();
        return printed;
    }
}
