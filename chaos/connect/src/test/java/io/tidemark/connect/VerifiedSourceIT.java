package io.tidemark.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's verdict on a source connector. It waits twice for its whole patience, which {@link ExactlyOnceSourceIT} does not. */
@Tag("long")
class VerifiedSourceIT {
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void holdsOnceTheRestartsAreAllowed(Cluster cluster, @TempDir Path folder) throws Exception {
        Lines table = new Lines(folder.resolve("table"));
        Map<String, String> config =
                Map.of("connector.class", LineSource.class.getName(), "topic", "orders", "file", table.toString());
        // docs: connect-exactly-once
        Connect worker =
                Connect.distributed(1).plugins(LineSource.class).config("exactly.once.source.support", "enabled");

        ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                .fromSource(number -> table.add(number))
                .to("orders")
                .kills(2)
                .pipeline(1, worker.pipeline(cluster, "orders", config))
                .allowing("a restart after an aborted transaction at PRODUCE to orders")
                .allowing("a restart after a transaction timeout before END_TXN")
                .verify();
        // docs: end

        assertThat(verdict.killsAtWork()).isEqualTo(2);
    }
}
