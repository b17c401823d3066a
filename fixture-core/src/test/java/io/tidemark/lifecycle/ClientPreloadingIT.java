package io.tidemark.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.settings.BackendType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts a cluster without a client in a new JVM, which logs the classes that it verifies and initializes. */
class ClientPreloadingIT {
    @TempDir
    private Path folder;

    static final class ClusterOnly {
        private ClusterOnly() {}

        public static void main(String[] arguments) throws InterruptedException {
            Cluster cluster = Cluster.builder().backend(BackendType.IN_JVM).start();
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("tidemark-client-preloading")) {
                    thread.join();
                }
            }
            cluster.close();
        }
    }

    @Test
    void aFreeCoreVerifiesTheClassesAndInitializesNone() throws Exception {
        assertThat(linesAboutKafka(3))
                .anyMatch(line -> line.endsWith(".ProduceRequestData"))
                .anyMatch(line -> line.endsWith(".WriteTxnMarkersResponse"))
                .noneMatch(line -> line.contains("Initializing '"));
    }

    @Test
    void twoCoresAreLeftToTheCluster() throws Exception {
        assertThat(linesAboutKafka(2)).isEmpty();
    }

    private List<String> linesAboutKafka(int cores) throws Exception {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ActiveProcessorCount=" + cores,
                        "-Xlog:class+init:file=classes:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ClusterOnly.class.getName())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        try {
            assertThat(jvm.waitFor(2, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
            assertThat(jvm.exitValue())
                    .as(Files.readString(folder.resolve("output")))
                    .isZero();
        } finally {
            jvm.destroyForcibly();
        }
        return Files.readAllLines(folder.resolve("classes")).stream()
                .filter(Pattern.compile("org.apache.kafka.common.(message|requests)")
                        .asPredicate())
                .toList();
    }
}
