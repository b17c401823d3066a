package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class LivePageIT {
    // docs: live page
    @Test
    @KafkaCluster(brokers = 3, page = true)
    void showsTheRecords(Cluster cluster, @Topic String topic, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>(topic, "order-1", "placed")).get();

        URI page = cluster.openPage(); // set a breakpoint here that suspends only this thread
        assertThat(textOf(page, topic)).contains("order-1", "placed");
    }
    // docs: end

    private static String textOf(URI page, String topic) throws IOException {
        try (InputStream in =
                page.resolve("view?partition=" + topic + "-0").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
