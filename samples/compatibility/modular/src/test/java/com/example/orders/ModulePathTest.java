package com.example.orders;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.junit5.ClientClock;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.settings.BackendType;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Tidemark on the module path, with the features that look for classes themselves. */
class ModulePathTest {
    @Test
    void jarsAreNamedModules() {
        assertThat(Cluster.class.getModule().getName()).isEqualTo("io.tidemark");
        assertThat(Chaos.class.getModule().getName()).isEqualTo("io.tidemark.chaos");
        assertThat(KafkaCluster.class.getModule().getName()).isEqualTo("io.tidemark.junit5");
    }

    @Test
    @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
    void orderSurvivesItsLeader(Cluster cluster, Chaos chaos, Producer<String, String> producer) throws Exception {
        placeOrder(producer);

        chaos.kill(cluster.partition("orders", 0).leader());

        assertThat(cluster.partition("orders", 0))
                .eventually()
                .hasLeaderEpoch(1)
                .hasHighWatermark(1);
    }

    @Test
    @KafkaCluster(backend = BackendType.PROCESSES, topics = @Topic(name = "orders"))
    void nodesRunInProcesses(Cluster cluster, Producer<String, String> producer) throws Exception {
        placeOrder(producer);

        assertThat(cluster.topic("orders")).hasValuesOfKey("order-1", "placed");
    }

    @Test
    @ClientClock
    @KafkaCluster(topics = @Topic(name = "orders"))
    void clientsRunInAnotherClassLoader(Cluster cluster, Chaos chaos, Producer<String, String> producer)
            throws Exception {
        placeOrder(producer);

        assertThat(cluster.topic("orders")).hasValuesOfKey("order-1", "placed");
    }

    @Test
    @KafkaCluster(topics = @Topic(name = "orders"))
    void applicationRunsInAProcess(Cluster cluster) throws Exception {
        Pipeline shop = Pipeline.process(Shop.class, cluster.bootstrapServers());
        try {
            shop.start();

            assertThat(cluster.topic("orders")).eventually().hasValuesOfKey("order-1", "placed");
        } finally {
            shop.kill();
        }
    }

    /** Places one order, and runs until it is killed. */
    public static final class Shop {
        public static void main(String[] arguments) throws Exception {
            Map<String, Object> config = Map.of("bootstrap.servers", arguments[0]);
            placeOrder(new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()));
            Thread.currentThread().join();
        }
    }

    private static void placeOrder(Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "order-1", "placed")).get();
    }
}
