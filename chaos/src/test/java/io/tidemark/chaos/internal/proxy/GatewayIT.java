package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.security.Security;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class GatewayIT {
    @Test
    void forwardsALoginWithASignedTokenOverTls() throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .security(Security.OAUTHBEARER_SIGNED_TLS)
                        .start();
                Gateways gateways = new Gateways(cluster);
                Admin admin = Admin.create(configFor(cluster, gateways.open(0)))) {
            assertThat(admin.describeCluster().clusterId().get()).isEqualTo(cluster.clusterId());
            assertThat(gateways.isUsed()).isTrue();
        }
    }

    @Test
    void forwardsClientsWhoseStoresAreFiles() throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .security(Security.MUTUAL_TLS)
                        .config("tidemark.client.stores", "JKS")
                        .start();
                Gateways gateways = new Gateways(cluster);
                Admin admin = Admin.create(configFor(cluster, gateways.open(0)))) {
            assertThat(admin.describeCluster().clusterId().get()).isEqualTo(cluster.clusterId());
            assertThat(gateways.isUsed()).isTrue();
        }
    }

    private static Map<String, Object> configFor(Cluster cluster, Gateway gateway) {
        Map<String, Object> config = new HashMap<>(cluster.clientConfig());
        config.put("bootstrap.servers", gateway.bootstrapServers());
        return config;
    }
}
