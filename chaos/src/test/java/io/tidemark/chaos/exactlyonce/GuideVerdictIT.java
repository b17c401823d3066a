package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs a verdict on the mistake that the guide describes, and compares the finding with the one that is printed there. */
@Tag("slow")
@Timeout(300)
class GuideVerdictIT {
    @Test
    void printsTheFindingOfTheGuide() throws Exception {
        // Deletes the failed trials of an earlier run, with which this run would begin. The guide shows a first run.
        String test = GuideVerdictIT.class.getName() + ".printsTheFindingOfTheGuide";
        Files.deleteIfExists(Path.of("target", "tidemark", test, "verdict-failed.txt"));
        List<String> finding = Files.readAllLines(Path.of("..", "samples", "docs", "first-verdict.md")).stream()
                .dropWhile(line -> !line.startsWith("1. A record"))
                .takeWhile(line -> !line.startsWith("```"))
                .map(line -> withoutNumbers(line.strip()))
                .toList();
        try (Cluster cluster = Cluster.builder()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders")
                .topic("bills")
                .start()) {
            assertThatThrownBy(() -> judge(cluster))
                    .satisfies(failure -> assertThat(withoutNumbers(failure.getMessage()))
                            .startsWith("BROKEN: ")
                            .containsPattern("topic bills +LOST +not finished +LOST \\(#\\) +not tried +not tried")
                            .containsIgnoringWhitespaces(finding.toArray(String[]::new)));
        }
        assertThat(finding).isNotEmpty();
    }

    private static void judge(Cluster cluster) throws Exception {
        ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .atLeastOnce()
                .stopAtFirstFinding()
                .pipeline(1, instance -> Pipeline.of(() -> new Billing(instance)))
                .verify();
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("-?\\d+", "#");
    }

    /** Flushes before it commits, but never looks at the result of a send. */
    private static final class Billing implements AutoCloseable {
        private final Application application;

        Billing(Pipeline.Instance instance) {
            application = new Application(instance, started -> {
                var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
                Producer<String, String> producer = started.producer(Map.of());
                while (!started.isOver()) {
                    WrongPipelines.sendAll(started, producer, started.poll(consumer));
                    consumer.commitSync();
                }
            });
            application.start();
        }

        @Override
        public void close() {
            application.stop();
        }
    }
}
