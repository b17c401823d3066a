package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.assertions.TidemarkAssertions;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The cluster of a test, and the usual one that the file of the application names. Each has an order. */
@Timeout(120)
public abstract class TwoClusters {
    final Cluster cluster = withOrder();
    public final Cluster usual = withOrder();

    @TempDir
    Path folder;

    private static Cluster withOrder() {
        Cluster one = Cluster.builder().topic("orders").topic("bills").start();
        one.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "order-0"));
        return one;
    }

    @AfterEach
    void closeClusters() {
        try (usual) {
            cluster.close();
        }
    }

    /** The lines of the file may use the placeholder {@code usual}. */
    public Pipeline.Factory withFile(Class<?> application, String lines) throws IOException {
        Path file =
                Files.writeString(folder.resolve("own.properties"), "usual=" + usual.bootstrapServers() + "\n" + lines);
        return SpringBootPipeline.of(application, "spring.config.import=" + file.toUri());
    }

    public Pipeline started(Pipeline.Factory factory) {
        Pipeline pipeline = factory.create(
                new Pipeline.Instance(0, cluster.bootstrapServers(), "orders", "", "billing", cluster.clientConfig()));
        pipeline.start();
        return pipeline;
    }

    public void assertBillsOnlyInTheClusterOfTheTest(Pipeline.Factory factory) throws Exception {
        try (TestedApplication application = TestedApplication.on(cluster)) {
            application.startPipeline(factory);
            cluster.group("billing").awaitCommitted("orders", 0, 1, Duration.ofMinutes(1));
            TidemarkAssertions.assertThat(cluster.topic("bills")).eventually().containsValues("order-0");
        }
        assertThat(usual.clients()
                        .admin()
                        .listConsumerGroupOffsets("billing")
                        .partitionsToOffsetAndMetadata()
                        .get())
                .isEmpty();
    }
}
