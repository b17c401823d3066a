package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.tidemark.dropin.DropIn;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ClusterCheck {
    @ConfigProperty(name = "kafka.bootstrap.servers")
    String address;

    @Test
    void applicationHasTheClusterOfTheDropIn() {
        assertEquals(address, DropIn.cluster().bootstrapServers());
    }
}
