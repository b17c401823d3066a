import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import org.junit.jupiter.api.Test;

@KafkaCluster(brokers = 2)
class ExtensionTest {
    @Test
    void getsItsCluster(Cluster cluster) {
        assertThat(cluster.brokers()).hasSize(2);
    }
}
