package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.settings.NearMisses;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** An audit log is written with {@code acks=1}. Its test passes, and the report says which crash would have lost it. */
class AuditPassesByLuckIT {
    // docs: near miss
    @Test
    @KafkaCluster(brokers = 2, topics = @Topic(name = "audit"), nearMisses = NearMisses.REPORT)
    void loginIsAudited(Cluster cluster, @ClientConfig({"client.id=audit", "acks=1"}) Producer<String, String> audit)
            throws Exception {
        audit.send(new ProducerRecord<>("audit", "ann has logged in")).get();

        assertThat(cluster.topic("audit")).eventually().hasValues("ann has logged in");
    }
    // docs: end
}
