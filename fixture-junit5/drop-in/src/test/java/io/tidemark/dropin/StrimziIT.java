package io.tidemark.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.strimzi.test.container.StrimziKafkaCluster;
import io.strimzi.test.container.StrimziKafkaContainer;
import io.tidemark.Cluster;
import io.tidemark.dropin.internal.fixtures.Originals;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class StrimziIT {
    @BeforeEach
    void beStrict() {
        System.setProperty("tidemark.drop-in", "strict");
    }

    @AfterEach
    void reset() {
        System.clearProperty("tidemark.drop-in");
    }

    @Test
    void containersOfAClusterAreItsNodes() throws Exception {
        StrimziKafkaCluster strimzi = new StrimziKafkaCluster.StrimziKafkaClusterBuilder()
                .withNumberOfBrokers(3)
                .withAdditionalKafkaConfiguration(Map.of("message.max.bytes", "5000"))
                .build();
        strimzi.start();
        Cluster cluster = DropIn.clusterOf(strimzi);
        try {
            Kafka kafka = Kafka.at(strimzi.getBootstrapServers());
            assertThat(kafka.brokers()).containsExactly("0@localhost", "1@localhost", "2@localhost");
            assertThat(kafka.configOf(2))
                    .containsEntry("message.max.bytes", "5000")
                    .containsEntry("log.message.timestamp.after.max.ms", "3600000")
                    .containsEntry("num.partitions", "3");

            var second = strimzi.getBrokers().stream().skip(1).findFirst().orElseThrow();
            second.stop();
            assertThat(cluster.broker(1).state().isUp()).isFalse();
            second.start();
            assertThat(cluster.broker(1).state().isUp()).isTrue();
        } finally {
            strimzi.stop();
        }
        assertThat(cluster.isClosed()).isTrue();
    }

    @Test
    void singleContainerHasItsIdAndConfigs() throws Exception {
        try (StrimziKafkaContainer container = new StrimziKafkaContainer()
                .withNodeId(4)
                .withKafkaVersion("3.9.0")
                .withKafkaConfigurationMap(Map.of("num.partitions", "6"))
                .waitForRunning()) {
            container.start();

            assertThat(container.getBootstrapServers()).startsWith("PLAINTEXT://localhost:");
            assertThat(Kafka.at(container.getBootstrapServers()).configOf(4))
                    .containsEntry("log.message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE))
                    .containsEntry("num.partitions", "6");
            assertThat(container.getClusterId()).isEqualTo(DropIn.cluster().clusterId());
            assertThat(container.getNetworkBootstrapServers())
                    .endsWith(DropIn.cluster().bootstrapServers("BROKER1"));
        }
    }

    @Test
    void onlyContainerOfAClusterStartsAgainWithItsRecords() throws Exception {
        StrimziKafkaCluster strimzi = new StrimziKafkaCluster.StrimziKafkaClusterBuilder()
                .withNumberOfBrokers(1)
                .build();
        strimzi.start();
        try {
            Kafka kafka = Kafka.at(strimzi.getBootstrapServers());
            kafka.send("orders", "kept");
            var only = strimzi.getBrokers().iterator().next();

            only.stop();
            only.start();

            assertThat(Kafka.at(strimzi.getBootstrapServers()).read("orders")).containsExactly("kept");
        } finally {
            strimzi.stop();
        }
    }

    @Test
    void clusterOfSingleContainersIsRefused() {
        try (StrimziKafkaContainer container = new StrimziKafkaContainer()
                .withNodeId(1)
                .withKafkaConfigurationMap(Map.of("controller.quorum.voters", "1@broker-1:9094,2@broker-2:9094"))) {
            assertThatThrownBy(container::start)
                    .hasMessageContainingAll("other containers", "-Dtidemark.drop-in=false");
        }
    }

    @Test
    void clusterWithARefusedConfigIsLeftWithItsContainers() {
        System.clearProperty("tidemark.drop-in");
        StrimziKafkaCluster strimzi = new StrimziKafkaCluster.StrimziKafkaClusterBuilder()
                .withNumberOfBrokers(1)
                .withAdditionalKafkaConfiguration(Map.of("config.providers", "file"))
                .build();

        assertThatThrownBy(strimzi::start).hasStackTraceContaining("A test has asked for a container engine");
        assertThat(strimzi.getBrokers()).singleElement().matches(Originals::has);
    }

    @Test
    void oauthIsRefused() {
        try (StrimziKafkaContainer container =
                new StrimziKafkaContainer().withOAuthConfig("shop", "kafka", "secret", "http://localhost:1", "name")) {
            assertThatThrownBy(container::start).hasMessageContainingAll("OAuth", "-Dtidemark.drop-in=false");
        }
    }
}
