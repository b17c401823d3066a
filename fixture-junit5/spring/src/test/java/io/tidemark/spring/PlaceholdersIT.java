package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The properties of the application replace {@code ${...}} in the annotations of Tidemark. */
class PlaceholdersIT {
    @Configuration
    static class NoBeans {}

    @Test
    void propertiesOfFilesAndOfTheTestAreResolved() {
        SpringContextsIT.run(3, Resolved.class, OtherValues.class);
    }

    private static String configOf(Admin admin, ConfigResource.Type type, String resource, String name)
            throws Exception {
        ConfigResource described = new ConfigResource(type, resource);
        return admin.describeConfigs(List.of(described))
                .all()
                .get()
                .get(described)
                .get(name)
                .value();
    }

    @SpringBootTest(
            classes = NoBeans.class,
            properties = {"shop.orders=orders-eu", "shop.retention=60000"})
    @KafkaCluster(
            topics = @Topic(name = "${shop.orders}", config = "retention.ms=${shop.retention}"),
            config = "num.partitions=${shop.partitions:4}")
    static class Resolved {
        @Test
        void onTheClass(Admin admin, @Topic(name = "starts-${spring.kafka.consumer.auto-offset-reset}") String ofFile)
                throws Exception {
            assertThat(ofFile).isEqualTo("starts-earliest");
            assertThat(configOf(admin, ConfigResource.Type.TOPIC, "orders-eu", "retention.ms"))
                    .isEqualTo("60000");
            assertThat(configOf(admin, ConfigResource.Type.BROKER, "1", "num.partitions"))
                    .isEqualTo("4");
        }

        @Test
        @KafkaCluster(name = "own", topics = @Topic(name = "${shop.orders}.copy"))
        void onAMethod(Cluster cluster) {
            assertThat(cluster.topics()).containsExactly("orders-eu.copy");
        }
    }

    @SpringBootTest(classes = NoBeans.class)
    @TestPropertySource(properties = "shop.orders=orders-us")
    @KafkaCluster(topics = {@Topic(name = "${shop.orders}"), @Topic(name = "${spring.main.banner-mode}")})
    static class OtherValues {
        @Test
        void haveTheirOwnCluster(Cluster cluster) {
            assertThat(cluster.topics()).containsExactlyInAnyOrder("orders-us", "off");
        }
    }

    @Test
    void aPlaceholderWithoutAPropertyIsNamed() {
        assertThatThrownBy(() -> SpringContextsIT.run(1, Unresolved.class))
                .hasStackTraceContaining("${shop.odrers}")
                .hasStackTraceContaining("No property has replaced the placeholder");
    }

    @SpringJUnitConfig(NoBeans.class)
    @KafkaCluster(topics = @Topic(name = "${shop.odrers}"))
    static class Unresolved {
        @Test
        void neverRuns() {}
    }
}
