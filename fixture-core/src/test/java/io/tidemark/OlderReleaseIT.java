package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OlderReleaseIT {
    private static final String RELEASE = "tidemark.kafka.release";

    @ParameterizedTest
    @ValueSource(strings = {"3.3", "3.9"})
    void clientsWorkWithWhatTheReleaseHas(String release) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .config(RELEASE, release)
                .topic("orders")
                .start()) {
            Producer<String, String> producer =
                    cluster.clients().producer(String.class, String.class, Map.of("transactional.id", "shop"));
            long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 0, tomorrow, "key", "book"))
                    .get();
            producer.commitTransaction();
            Consumer<String, String> consumer = cluster.clients()
                    .consumer(
                            String.class,
                            String.class,
                            Map.of("group.id", "billing", "isolation.level", "read_committed"));
            consumer.subscribe(List.of("orders"));

            assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
            consumer.commitSync();
            assertThat(cluster.topic("orders")).hasValues("book");
        }
    }

    @Test
    void clientsFailWithWhatTheReleaseLacks() {
        try (Cluster cluster =
                Cluster.builder().config(RELEASE, "3.9").topic("orders").start()) {
            Consumer<String, String> consumer =
                    cluster.clients().consumer(String.class, String.class, Map.of("group.protocol", "consumer"));
            consumer.subscribe(List.of("orders"));
            Map<String, FeatureUpdate> upgrade =
                    Map.of("metadata.version", new FeatureUpdate((short) 25, UpgradeType.UPGRADE));

            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                    .isInstanceOf(UnsupportedVersionException.class);
            assertThatThrownBy(() -> cluster.clients()
                            .admin()
                            .updateFeatures(upgrade, new UpdateFeaturesOptions())
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class);
        }
    }

    @Test
    void refusesAReleaseThatItDoesNotKnow() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().config(RELEASE, "2.8"))
                .withMessageContaining("[2.8]")
                .withMessageContaining("3.3");
    }
}
