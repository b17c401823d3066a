package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micronaut.context.ApplicationContext;
import io.micronaut.testresources.client.TestResourcesClientFactory;
import io.tidemark.Cluster;
import io.tidemark.dropin.DropIn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterCheck {
    private static final String ADDRESS = "kafka.bootstrap.servers";
    private static final String KAFKA = "test-resources.containers.kafka.";

    @AfterEach
    void closeScope() {
        TestResourcesClientFactory.findByConvention().orElseThrow().closeScope("check");
    }

    @Test
    void applicationsOfAScopeShareOneClusterUntilItCloses() {
        Optional<String> first = addressWith(Map.of());
        Cluster cluster = DropIn.cluster();

        assertEquals(Optional.of(cluster.bootstrapServers()), first);
        assertEquals(first, addressWith(Map.of()));
        closeScope();
        assertTrue(cluster.isClosed());
    }

    @Test
    void variablesApply() {
        addressWith(Map.of(KAFKA + "env", List.of(Map.of("KAFKA_BROKER_ID", 7))));

        assertEquals(7, DropIn.cluster().brokers().get(0).id());
    }

    @Test
    void givenAddressStays() {
        assertEquals(Optional.of("kafka.invalid:1"), addressWith(Map.of(ADDRESS, "kafka.invalid:1")));
    }

    @Test
    void resourceThatIsTurnedOffHasNoAddress() {
        assertEquals(Optional.empty(), addressWith(Map.of(KAFKA + "enabled", false)));
    }

    @Test
    void containerInANetworkIsLeftToTheServer() {
        assertAsksTheServer(Map.of(KAFKA + "network", "shop"));
    }

    /** With such an image, the server fails with and without an engine. */
    static void assertAsksTheServer(Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put(KAFKA + "image-name", "no image");

        String message =
                assertThrows(RuntimeException.class, () -> addressWith(all)).getMessage();

        assertTrue(message.contains("Test resources service"), message);
    }

    /** Starts no beans, so that no client connects. */
    private static Optional<String> addressWith(Map<String, Object> properties) {
        var environment = ApplicationContext.builder(properties)
                .properties(Map.of("micronaut.test.resources.scope", "check"))
                .build()
                .getEnvironment()
                .start();
        try {
            return environment.getProperty(ADDRESS, String.class);
        } finally {
            environment.stop();
        }
    }
}
