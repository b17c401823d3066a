package io.tidemark.junit5;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a failing test with large logs in a JVM with a small heap. */
@Tag("long")
class LargeEvidenceIT {
    @Test
    void aTestThatWrote150MegabytesLeavesItsPageInAHeapOf256(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                Large.class.getName(),
                folder.toString());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process jvm = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(jvm.exitValue())
                .as(Files.readString(output, StandardCharsets.ISO_8859_1))
                .isZero();
        assertThat(Files.readString(folder.resolve("io.tidemark.junit5.LargeEvidenceIT.Large.fails/cluster.html")))
                .contains("lacks 1499 records of orders-0", "older records");
    }

    @KafkaCluster(topics = @Topic(name = "orders"))
    static class Large {
        public static void main(String[] args) {
            InnerRun.withEvidenceIn(Path.of(args[0]), Large.class).failedAt("fails", "1500 records");
        }

        @Test
        void fails(Cluster cluster, Producer<String, String> producer, Consumer<String, String> consumer)
                throws Exception {
            String value = "x".repeat(100_000);
            for (int i = 0; i < 1_500; i++) {
                producer.send(new ProducerRecord<>("orders", value)).get();
            }
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
            assertThat(cluster.topic("orders")).hasRecords(1_501);
        }
    }
}
