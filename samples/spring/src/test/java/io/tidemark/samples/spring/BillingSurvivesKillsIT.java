package io.tidemark.samples.spring;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.KillEverywhere;
import io.tidemark.junit5.Topic;
import java.util.Properties;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.springframework.boot.SpringApplication;

/** Tests that each order is billed exactly once, wherever an application with Spring or Kafka Streams is killed. */
class BillingSurvivesKillsIT {
    @KillEverywhere(sameRecords = "bills", timeLimitSeconds = 300)
    @KafkaCluster(
            shared = true,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void springListener(Cluster cluster, Producer<String, String> orders, TestedApplication application)
            throws Exception {
        orders.send(new ProducerRecord<>("orders", "order-1", "30")).get();

        application.start(servers ->
                SpringApplication.run(BillingApplication.class, "--spring.kafka.bootstrap-servers=" + servers));

        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey("order-1", "bill for 30");
    }

    @KillEverywhere(sameRecords = "bills", timeLimitSeconds = 300)
    @KafkaCluster(
            shared = true,
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    void streamsTopology(Cluster cluster, Producer<String, String> orders, TestedApplication application)
            throws Exception {
        orders.send(new ProducerRecord<>("orders", "order-1", "30")).get();

        application.start(BillingSurvivesKillsIT::startStreams);

        assertThat(cluster.topic("bills")).eventually().readCommitted().hasValuesOfKey("order-1", "bill for 30");
    }

    private static KafkaStreams startStreams(String servers) {
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "billing");
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.STATE_DIR_CONFIG, "target/billing-streams");
        StreamsBuilder topology = new StreamsBuilder();
        topology.<String, String>stream("orders")
                .mapValues(order -> "bill for " + order)
                .to("bills");
        KafkaStreams streams = new KafkaStreams(topology.build(), config);
        streams.start();
        return streams;
    }
}
