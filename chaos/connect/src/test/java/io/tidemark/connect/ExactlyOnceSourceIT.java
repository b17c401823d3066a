package io.tidemark.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Finding;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same connector passes the verdict only on a worker with exactly-once support (KIP-618). */
@Tag("long")
class ExactlyOnceSourceIT {
    private Lines table;
    private Map<String, String> config;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        table = new Lines(folder.resolve("table"));
        config = Map.of("connector.class", LineSource.class.getName(), "topic", "orders", "file", table.toString());
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void holdsWithExactlyOnceSupport(Cluster cluster) throws Exception {
        Connect worker =
                Connect.distributed(1).plugins(LineSource.class).config("exactly.once.source.support", "enabled");

        ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                .fromSource(number -> table.add(number))
                .to("orders")
                .kills(2)
                .withoutDisturbances()
                .pipeline(1, worker.pipeline(cluster, "orders", config))
                .verdict()
                .assertHolds();

        assertThat(verdict.killsAtWork()).isEqualTo(2);
        assertThat(verdict.questions())
                .noneMatch(question -> question.difference().contains("workers-"));
        assertThat(verdict.report()).contains("internal topics of Kafka Streams or Connect");
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void findsDuplicatesWithoutIt(Cluster cluster) throws Exception {
        Connect worker = Connect.distributed(1).plugins(LineSource.class);

        ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                .fromSource(table::add)
                .to("orders")
                .kills(1)
                .stopAtFirstFinding()
                .pipeline(1, worker.pipeline(cluster, "orders", config))
                .verdict();

        assertThat(verdict.kinds()).as(verdict.report()).containsExactly(Finding.Kind.DUPLICATED);
    }
}
