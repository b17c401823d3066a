package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import io.tidemark.Cluster;
import io.tidemark.dropin.DropIn;
import java.util.Map;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(value = OwnClusterCheck.Own.class, restrictToAnnotatedClass = true)
class OwnClusterCheck {
    public static class Own implements QuarkusTestResourceLifecycleManager {
        static Cluster cluster;

        @Override
        public Map<String, String> start() {
            cluster = Cluster.builder().topic("shop.orders").topic("bills").start();
            return Map.of("kafka.bootstrap.servers", cluster.bootstrapServers());
        }

        @Override
        public void stop() {
            cluster.close();
        }
    }

    @ConfigProperty(name = "kafka.bootstrap.servers")
    String address;

    @Test
    void addressOfATestResourceWins() {
        assertEquals(Own.cluster.bootstrapServers(), address);
        assertThrows(IllegalStateException.class, DropIn::cluster);
    }
}
