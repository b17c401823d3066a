package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members that could not leave their group do not hold up the next ones. */
@Timeout(120)
class DisconnectedMembersIT {
    @Test
    void removesOnlyMembersWhoseClientsAreGone() {
        try (Cluster cluster = Cluster.builder().brokers(1).topic("orders").start()) {
            Consumer<String, String> gone = join(cluster, "gone");
            cluster.broker(1).kill();
            gone.close(Duration.ZERO);
            cluster.broker(1).restart();

            assertThat(cluster.groups().expireDisconnectedMembers()).isEqualTo(1);

            try (Consumer<String, String> next = join(cluster, "next")) {
                assertThat(cluster.groups().expireDisconnectedMembers()).isZero();
                assertThat(cluster.group("billing")).hasAssigned("orders-0");
                assertThat(next.assignment()).hasSize(1);
            }
        }
    }

    private static Consumer<String, String> join(Cluster cluster, String clientId) {
        Consumer<String, String> consumer = cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "billing", "client.id", clientId));
        consumer.subscribe(List.of("orders"));
        while (consumer.assignment().isEmpty()) {
            consumer.poll(Duration.ofMillis(50));
        }
        return consumer;
    }
}
