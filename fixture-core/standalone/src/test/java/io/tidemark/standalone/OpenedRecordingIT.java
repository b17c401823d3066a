package io.tidemark.standalone;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class OpenedRecordingIT {
    @Test
    void startsAtTheInstantWithTheOtherOptions(@TempDir Path folder) {
        Path file = folder.resolve("cluster.zip");
        try (Cluster cluster = Cluster.builder().brokers(2).topic("orders").start()) {
            cluster.clock().advance(Duration.ofHours(1));
            cluster.createTopic("later", topic -> {});
            ClusterRecording.save(cluster, file);
        }

        try (Cluster opened = Options.parse(List.of("--open", file.toString(), "--at", "+600000ms", "--topic", "debug"))
                .start()) {
            assertThat(opened.topics()).containsExactly("debug", "orders");
            assertThat(opened.brokers()).hasSize(2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--at +1s, add --open FILE",
        "--open a.zip --at 12, [+1240ms]",
        "--open a.zip --brokers 3, the recording has the nodes"
    })
    void refusesOptionsThatDoNotFit(String options, String message) {
        assertThatThrownBy(() -> Options.parse(List.of(options.split(" ")))).hasMessageContaining(message);
    }
}
