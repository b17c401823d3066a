package io.tidemark.internal.nodes.backends;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeSpecTest {
    @Test
    void listensElsewhereAndAdvertisesTheSameAddresses() {
        NodeSpec spec = NodeSpec.of(
                1,
                Map.of(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:9092,PROXY://127.0.0.1:9093,CONTROLLER://127.0.0.1:9094",
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.1:9092,PROXY://kafka-1:9093"),
                42);

        NodeSpec changed = spec.listeningAt(
                (name, address) -> name.equals("PROXY") ? address : address.replace("127.0.0.1", "0.0.0.0"));

        assertThat(changed.properties())
                .containsEntry("listeners", "PLAINTEXT://0.0.0.0:9092,PROXY://127.0.0.1:9093,CONTROLLER://0.0.0.0:9094")
                .containsEntry(
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.1:9092,PROXY://kafka-1:9093,CONTROLLER://127.0.0.1:9094");
        assertThat(changed.ports()).isEqualTo(spec.ports());
    }
}
