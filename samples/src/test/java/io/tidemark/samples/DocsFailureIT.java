package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.settings.BackendType;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Compares the failure that the README shows with the real one, after the faults of {@link AcksOneLosesAnOrderIT}. */
class DocsFailureIT {
    @Test
    void lostOrderFailsAsTheReadmeShows() throws Exception {
        String shown = Files.readAllLines(DocsTest.ROOT.resolve("README.md")).stream()
                .dropWhile(line -> !line.startsWith("Expecting "))
                .takeWhile(line -> !line.equals("```"))
                .collect(Collectors.joining("\n"));
        try (Cluster cluster = Cluster.builder()
                        .backend(BackendType.IN_JVM)
                        .brokers(2)
                        .topic("orders")
                        .start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.stallReplication(2);
            cluster.clients()
                    .producer(String.class, String.class, Map.of("acks", "1"))
                    .send(new ProducerRecord<>("orders", "order-1"))
                    .get();
            chaos.kill(1);
            assertThat(cluster.partition("orders", 0)).eventually().hasLeader(2).hasLogEndOffset(2, 0);

            assertThat(shown).isNotEmpty();
            assertThatThrownBy(() -> assertThat(cluster.topic("orders")).hasValues("order-1"))
                    .satisfies(failure ->
                            assertThat(comparable(failure.getMessage())).contains(comparable(shown)));
        }
    }

    /** Returns the text without its line breaks and without the random part of the client id. */
    private static String comparable(String text) {
        return text.replaceAll("\\s+", " ").replaceAll("producer-\\p{XDigit}+", "producer");
    }
}
