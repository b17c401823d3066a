package io.tidemark.dropin;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.EmbeddedKafkaZKBroker;

@Timeout(120)
class EmbeddedBrokersIT {
    private static final String UNKNOWN = "tidemark.incidents";

    private EmbeddedKafkaBroker broker;

    @AfterEach
    void destroy() {
        System.clearProperty("tidemark.drop-in");
        System.clearProperty(UNKNOWN);
        broker.destroy();
    }

    @Test
    void kraftBrokerHasTheIdsHostAndDefaultsOfTheOriginal() throws Exception {
        broker = new EmbeddedKafkaKraftBroker(2, 3, "orders")
                .brokerProperties(Map.of("log.segment.bytes", "40000", "log.dir", "out/kafka", "no.such.config", "1"))
                .brokerListProperty("billing.kafka");

        broker.afterPropertiesSet();

        Kafka kafka = Kafka.at(broker.getBrokersAsString());
        assertThat(kafka.brokers()).containsExactly("0@localhost", "1@localhost");
        assertThat(kafka.configOf(0))
                .containsEntry("num.partitions", "3")
                .containsEntry("log.message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE))
                .containsEntry("default.replication.factor", "1")
                .containsEntry("offsets.topic.num.partitions", "50")
                .containsEntry("group.share.assignment.interval.ms", "0")
                .containsEntry("group.consumer.heartbeat.interval.ms", "5000");
        assertThat(DropIn.clusterOf(broker).partition("orders", 2)).hasIsr(0, 1);
        assertThat(System.getProperty("billing.kafka"))
                .isEqualTo(System.getProperty("spring.embedded.kafka.brokers"))
                .isEqualTo(broker.getBrokersAsString());
    }

    @Test
    void unknownSettingIsNoReasonToStartTheOriginal() {
        broker = new EmbeddedKafkaKraftBroker(1, 1);
        System.setProperty(UNKNOWN, "all");

        assertThatThrownBy(broker::afterPropertiesSet).hasMessageStartingWith("Tidemark refuses [" + UNKNOWN + "]");
    }

    @Test
    void brokerOfKafka3KnowsOneLimitForTimestamps() throws Exception {
        broker = new EmbeddedKafkaKraftBroker(1, 1)
                .brokerProperties(Map.of(
                        "log.message.timestamp.difference.max.ms",
                        "7000",
                        "log.message.timestamp.before.max.ms",
                        "9000"));
        broker.afterPropertiesSet();

        assertThat(Kafka.at(broker.getBrokersAsString()).configOf(0))
                .containsEntry("log.message.timestamp.after.max.ms", "7000")
                .containsEntry("log.message.timestamp.before.max.ms", "9000");
    }

    @Test
    void topicOfKafka3HasItsBoundsAndNames() throws Exception {
        broker = new EmbeddedKafkaKraftBroker(1, 1);
        broker.afterPropertiesSet();
        broker.addTopics(new NewTopic("small", 1, (short) 1)
                .configs(Map.of(
                        "segment.bytes",
                        "200",
                        "message.format.version",
                        "2.8",
                        "message.timestamp.difference.max.ms",
                        "600000")));
        Kafka kafka = Kafka.at(broker.getBrokersAsString());

        assertThat(kafka.send("small", "fits")).isZero();
        assertThatThrownBy(() -> kafka.send("small", "x".repeat(300)))
                .hasCauseInstanceOf(RecordBatchTooLargeException.class);
        try (var producer = new KafkaProducer<>(kafka.settings(), new StringSerializer(), new StringSerializer())) {
            assertThatThrownBy(producer.send(new ProducerRecord<>("small", 0, 1L, "key", "of 1970"))::get)
                    .hasCauseInstanceOf(InvalidTimestampException.class);
        }
    }

    @Test
    void misspeltBackendIsNoReasonForTheOriginal() {
        broker = new EmbeddedKafkaKraftBroker(1, 1);
        String before = System.setProperty("tidemark.backend", "proceses");
        try {
            assertThatThrownBy(broker::afterPropertiesSet).hasMessageContaining("no backend [proceses]");
        } finally {
            System.getProperties().compute("tidemark.backend", (name, value) -> before);
        }
    }

    @Test
    void listenersFixThePortOfBothKindsOfBroker() throws Exception {
        broker = new EmbeddedKafkaKraftBroker(1, 1);
        broker.afterPropertiesSet();
        String address = broker.getBrokersAsString();
        String port = address.substring(address.indexOf(':') + 1);

        for (EmbeddedKafkaBroker next : List.of(new EmbeddedKafkaKraftBroker(1, 1), new EmbeddedKafkaZKBroker(1))) {
            broker.destroy();
            broker = next.brokerProperties(Map.of("listeners", "PLAINTEXT://" + address, "port", port));
            broker.afterPropertiesSet();

            assertThat(broker.getBrokersAsString()).endsWith(":" + port);
            assertThat(Kafka.at(address).brokers()).containsExactly("0@localhost");
        }
    }

    @Test
    void topicsAreAddedOnlyWhileTheBrokerRuns() {
        broker = new EmbeddedKafkaKraftBroker(1, 2);
        assertThatThrownBy(() -> broker.addTopics("early")).hasMessageContaining("must be started");
        broker.afterPropertiesSet();
        Cluster cluster = DropIn.cluster();

        broker.addTopics(new NewTopic("bills", 1, (short) 1));

        assertThat(broker.addTopicsWithResults("bills").get("bills")).hasMessageContaining("already exists");
        broker.destroy();
        assertThat(cluster.isClosed()).isTrue();
        assertThatThrownBy(() -> DropIn.clusterOf(broker)).hasMessageContaining("No cluster stands in");
    }

    @Test
    void chaosKillsALeaderBehindTheOldFixture() throws Exception {
        broker = new EmbeddedKafkaKraftBroker(3, 1, "orders");
        broker.afterPropertiesSet();

        Cluster cluster = DropIn.clusterOf(broker); // or of a container
        Chaos.on(cluster).kill(cluster.partition("orders", 0).leader());

        assertThat(cluster.partition("orders", 0)).eventually().hasLeaderEpoch(1);
    }

    @Test
    void zooKeeperBrokerComesBackAtItsAddressWithItsRecords() throws Exception {
        EmbeddedKafkaZKBroker withZooKeeper = new EmbeddedKafkaZKBroker(1, true, "orders");
        broker = withZooKeeper;
        broker.afterPropertiesSet();
        Kafka kafka = Kafka.at(broker.getBrokersAsString());
        kafka.send("orders", "first");

        withZooKeeper.bounce(withZooKeeper.getBrokerAddress(0));
        assertThat(DropIn.cluster().broker(0).state().isUp()).isFalse();
        withZooKeeper.restart(0);

        assertThat(broker.getBrokersAsString()).startsWith("127.0.0.1:");
        assertThat(kafka.read("orders")).containsExactly("first");
        broker.destroy();
        assertThat(System.getProperty("spring.embedded.kafka.brokers")).isNull();
    }

    @Test
    void objectsOfKafkasServerAreRefusedWithTheWayBack() {
        EmbeddedKafkaZKBroker withZooKeeper = new EmbeddedKafkaZKBroker(1);
        broker = withZooKeeper;

        assertThat(withZooKeeper.getKafkaServers()).isEmpty();
        broker.afterPropertiesSet();
        assertThatThrownBy(withZooKeeper::getKafkaServers)
                .hasMessageContainingAll("EmbeddedKafkaZKBroker.getKafkaServers()", "-Dtidemark.drop-in=false");
        broker.destroy();

        EmbeddedKafkaKraftBroker kraft = new EmbeddedKafkaKraftBroker(1, 1);
        broker = kraft;
        broker.afterPropertiesSet();
        assertThatThrownBy(kraft::getCluster).hasMessageContainingAll("getCluster()", "-Dtidemark.drop-in=false");
    }

    @Test
    void refusedConfigOfAStrictRunNamesTheWayBack() {
        System.setProperty("tidemark.drop-in", "strict");
        broker = new EmbeddedKafkaKraftBroker(1, 1).brokerProperties(Map.of("config.providers", "file"));

        assertThatThrownBy(broker::afterPropertiesSet)
                .hasMessageContainingAll("config.providers", "-Dtidemark.drop-in=false");
    }
}
