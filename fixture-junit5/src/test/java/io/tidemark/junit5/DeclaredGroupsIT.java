package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

class DeclaredGroupsIT {
    private static String isolationOf(Cluster cluster, String groupId) throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, groupId);
        return cluster.clients()
                .admin()
                .describeConfigs(List.of(group))
                .all()
                .get()
                .get(group)
                .get("share.isolation.level")
                .value();
    }

    @Test
    @KafkaCluster(brokers = 2, groups = @Group(name = "workers", config = "share.isolation.level=read_committed"))
    void aGroupHasItsConfigFromTheStartAndAfterAReset(Cluster cluster) throws Exception {
        assertThat(isolationOf(cluster, "workers")).isEqualTo("read_committed");
        assertThat(isolationOf(cluster, "others")).isEqualTo("read_uncommitted");

        cluster.reset();

        assertThat(isolationOf(cluster, "workers")).isEqualTo("read_committed");
    }

    @Test
    void aMistypedConfigIsRefused() {
        assertThatThrownBy(() -> Cluster.builder()
                        .groupConfig("workers", "isolation.level", "read_committed")
                        .start()
                        .close())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("[workers]", "isolation.level", "INVALID_CONFIG");
    }
}
