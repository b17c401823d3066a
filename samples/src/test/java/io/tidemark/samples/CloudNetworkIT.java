package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.requests.AffectedRequest;
import io.tidemark.requests.RequestFault;
import io.tidemark.security.Security;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** The network faults of a cloud. Each test has a producer that suffers from its settings, and one that does not. */
class CloudNetworkIT {
    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void aLoadBalancerForgetsIdleConnections(Cluster cluster, Chaos chaos) throws Exception {
        var careless = producer(cluster, Map.of("client.id", "careless"));
        var careful = producer(cluster, Map.of("connections.max.idle.ms", "500"));
        send(careless, "orders");
        send(careful, "orders");

        RequestFault forgotten = chaos.forgetIdleConnections(Duration.ofSeconds(5));
        Thread.sleep(5_500); // no orders for a while
        send(careful, "orders");
        send(careless, "orders"); // waits for request.timeout.ms, and then sends again

        assertThat(forgotten.affectedRequests())
                .extracting(AffectedRequest::clientId)
                .containsOnly("careless");
        assertThat(cluster.topic("orders")).hasRecords(4);
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "audit"))
    void aFirewallDropsConnects(Cluster cluster, Chaos chaos) throws Exception {
        var careless = producer(cluster, Map.of("delivery.timeout.ms", "7000"));
        var careful =
                producer(cluster, Map.of("delivery.timeout.ms", "7000", "socket.connection.setup.timeout.ms", "500"));
        send(careless, "audit");
        send(careful, "audit");
        // The producers learn of a new leader, and have no connection to it yet.
        cluster.addBroker(2);
        cluster.createTopic("orders", topic -> topic.replicas(0, 2, 1));
        careless.partitionsFor("orders");
        careful.partitionsFor("orders");

        chaos.dropConnects(2).kill(2);

        send(careful, "orders"); // gives up the connect, and finds broker 1
        assertThatThrownBy(() -> send(careless, "orders")).hasCauseInstanceOf(TimeoutException.class);
        assertThat(cluster.topic("orders")).hasRecords(1);
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void allPodsReturnWithOtherAddresses(Cluster cluster, Chaos chaos) throws Exception {
        String service = chaos.bootstrapAddress();
        var careless = producer(
                cluster,
                Map.of(
                        "bootstrap.servers",
                        service,
                        "metadata.recovery.strategy",
                        "none",
                        "delivery.timeout.ms",
                        "5000"));
        var careful = producer(
                cluster,
                Map.of(
                        "bootstrap.servers", service,
                        "metadata.recovery.strategy", "rebootstrap",
                        "metadata.recovery.rebootstrap.trigger.ms", "1000"));
        send(careless, "orders");
        send(careful, "orders");

        chaos.moveAllBrokers();

        send(careful, "orders");
        assertThatThrownBy(() -> send(careless, "orders")).hasCauseInstanceOf(TimeoutException.class);
        assertThat(cluster.topic("orders")).hasRecords(3);
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void oneAddressLeadsToADeadBroker(Cluster cluster, Chaos chaos) throws Exception {
        String service = chaos.kill(1).pinBootstrapAddress(1);

        var careless = producer(cluster, Map.of("bootstrap.servers", service, "max.block.ms", "3000"));
        var careful = producer(cluster, Map.of("bootstrap.servers", service + "," + cluster.bootstrapServers()));

        send(careful, "orders");
        assertThatThrownBy(() -> send(careless, "orders")).hasCauseInstanceOf(TimeoutException.class);

        chaos.heal().kill(1); // the address avoids dead brokers again
        send(producer(cluster, Map.of("bootstrap.servers", service)), "orders");
        assertThat(cluster.topic("orders")).hasRecords(2);
    }

    @Test
    @KafkaCluster(brokers = 2)
    void aHostVanishes(Cluster cluster, Chaos chaos) throws Exception {
        cluster.createTopic("orders", topic -> topic.replicas(0, 1, 2));
        var careless = producer(cluster, Map.of("request.timeout.ms", "30000")); // the default
        var careful = producer(cluster, Map.of("socket.connection.setup.timeout.ms", "500"));
        send(careless, "orders");
        send(careful, "orders");

        chaos.vanish(1);

        var waiting = careless.send(new ProducerRecord<>("orders", "pen"));
        send(careful, "orders"); // gives up on broker 1 after a second, and finds broker 2
        assertThat(waiting).isNotDone();
        chaos.heal();
        waiting.get();
        assertThat(cluster.topic("orders")).eventually().hasRecords(4);
    }

    @Test
    @KafkaCluster(brokers = 2)
    void twoPodsGetEachOthersAddresses(Cluster cluster, Chaos chaos) throws Exception {
        assumeTrue(
                ProducerConfig.configNames().contains("metadata.cluster.check.enable"), "needs a client with KIP-1242");
        cluster.createTopic("orders", topic -> topic.replicas(0, 1));
        cluster.createTopic("audit", topic -> topic.replicas(0, 2));
        var careless = producer(
                cluster,
                Map.of(
                        "metadata.recovery.strategy",
                        "none",
                        "request.timeout.ms",
                        "3000",
                        "delivery.timeout.ms",
                        "3100"));
        var careful = producer(cluster, Map.of("metadata.recovery.strategy", "rebootstrap"));
        send(careless, "orders");
        send(careful, "orders");

        chaos.swapAddresses(1, 2);

        send(careful, "orders"); // is told that it has reached another broker, and bootstraps again
        send(careful, "audit");
        assertThatThrownBy(() -> {
                    send(careless, "orders"); // keeps one connection to the wrong broker
                    send(careless, "audit");
                })
                .hasCauseInstanceOf(RetriableException.class);
    }

    @Test
    @KafkaCluster(brokers = 2, security = Security.TLS)
    void theCertificateOfOneBrokerExpires(Cluster cluster, Chaos chaos) throws Exception {
        cluster.createTopic("orders", topic -> topic.replicas(0, 2));
        var settings = Map.of("bootstrap.servers", cluster.broker(2).address(), "request.timeout.ms", "30000");
        var connected = producer(cluster, settings);
        send(connected, "orders");

        chaos.certificates().expireOn(2);

        send(connected, "orders"); // only a new connection checks the certificate
        var restarted = producer(cluster, settings);
        assertThatThrownBy(() -> send(restarted, "orders")).hasCauseInstanceOf(SslAuthenticationException.class);
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void aClientLeaksConnections(Cluster cluster) throws Exception {
        var careful = producer(cluster, Map.of("client.id", "careful"));
        for (int i = 0; i < 6; i++) {
            send(careful, "orders");
            send(producer(cluster, Map.of("client.id", "careless-" + i)), "orders"); // never closed
        }

        assertThat(cluster)
                .eventually()
                .hasAtMostOpenConnections("careful", 2)
                .hasAtMostOpenedConnections("careful", 5);
        assertThat(cluster.connectionsOf("careless-*").open()).isGreaterThanOrEqualTo(6);
    }

    private static Producer<String, String> producer(Cluster cluster, Map<String, String> settings) {
        Map<String, String> config = new HashMap<>(settings);
        config.putIfAbsent("request.timeout.ms", "1000");
        return cluster.clients().producer(String.class, String.class, config);
    }

    private static void send(Producer<String, String> producer, String topic) throws Exception {
        producer.send(new ProducerRecord<>(topic, "book")).get();
    }
}
