import io.tidemark.Cluster;
import io.tidemark.assertions.TidemarkAssertions;
import io.tidemark.security.Security;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class ClusterTest {
    @Test
    void storesARecordOverTls() throws Exception {
        try (Cluster cluster =
                Cluster.builder().security(Security.PLAIN_TLS).topic("orders").start()) {
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "1", "placed"))
                    .get();

            TidemarkAssertions.assertThat(cluster.topic("orders")).hasValuesOfKey("1", "placed");
        }
    }
}
