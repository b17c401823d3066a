package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaClientIdsTest {
    private final KafkaClientIds names = new KafkaClientIds(List.of("CONTROLLER"));

    @ParameterizedTest
    @CsvSource({
        "broker-12-fetcher-0, node-12-replica-fetcher",
        "broker-3-txn-marker-sender, node-3-transaction-markers",
        "raft-client-1001, node-1001-quorum",
        "AddPartitionsManager-client-2, node-2-transaction-verification"
    })
    void recognizesTheLinksOfNodes(String clientId, String name) {
        assertThat(names.of("PLAINTEXT", clientId)).isEqualTo(name);
    }

    @Test
    void aNumberIsANodeOnlyAtAController() {
        assertThat(names.of("CONTROLLER", "1")).isEqualTo("node-1-controller");
        assertThat(names.of("PLAINTEXT", "1")).isEqualTo("1");
    }

    @Test
    void doesNotMistakeClientsForNodes() {
        assertThat(names.of("PLAINTEXT", "orders-client-1")).isEqualTo("orders-client-1");
    }
}
