package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.redpanda.RedpandaContainer;

@Timeout(120)
class RedpandaIT {
    private static final String IMAGE = "redpandadata/redpanda:v24.2.4";

    @Test
    @SuppressWarnings("deprecation")
    void isKafkaWithASchemaRegistry() throws Exception {
        try (RedpandaContainer container =
                new RedpandaContainer(IMAGE).withListener(() -> "old:19092").withListener("new:29092")) {
            container.start();

            Cluster cluster = DropIn.clusterOf(container);
            assertThat(Kafka.at(container.getBootstrapServers()).brokers()).containsExactly("0@localhost");
            assertThat(Stream.of("TC-0", "TC-1").map(cluster::bootstrapServers))
                    .containsExactly("old:19092", "new:29092");
            assertThat(cluster.topics()).isEmpty();
            try (InputStream subjects = URI.create(container.getSchemaRegistryAddress() + "/subjects")
                    .toURL()
                    .openStream()) {
                assertThat(subjects).hasContent("[]");
            }
        }
    }

    @Test
    void otherUsesAreLeftToTheOriginal() {
        List<Consumer<RedpandaContainer>> uses = List.of(
                RedpandaContainer::enableSasl,
                RedpandaContainer::enableAuthorization,
                RedpandaContainer::enableSchemaRegistryHttpBasicAuth,
                container -> container.withCommand("redpanda start --set redpanda.auto_create_topics_enabled=false"));
        for (Consumer<RedpandaContainer> use : uses) {
            try (RedpandaContainer container = new RedpandaContainer(IMAGE)) {
                use.accept(container);

                assertThatThrownBy(container::start).rootCause().hasMessageContaining("asked for a container engine");
            }
        }
    }
}
