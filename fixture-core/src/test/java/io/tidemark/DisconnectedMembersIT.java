package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import java.io.IOException;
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

    @Test
    void aMemberIsRemovedEarlyOnlyIfItsClientHasClosedTheConnection() throws IOException {
        try (Cluster cluster = Cluster.builder().topic("orders").start()) {
            // Creates the topic of the coordinator.
            join(cluster, "first").close();
            RawConnection cutOff = joinSilently(cluster, "cut-off");
            cluster.broker(1).refuseConnections();
            cluster.broker(1).acceptConnections();
            cutOff.close();

            joinSilently(cluster, "killed").close();

            assertThat(cluster.group("killed")).eventually().hasMembers(0);
            assertThat(cluster.group("cut-off")).hasMembers(1);
        }
    }

    /** Returns the connection of a new member, which sends no further heartbeat. */
    private static RawConnection joinSilently(Cluster cluster, String groupId) throws IOException {
        ConsumerGroupHeartbeatRequest join = new ConsumerGroupHeartbeatRequest()
                .setGroupId(groupId)
                .setMemberId("member")
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of("orders"))
                .setTopicPartitions(List.of());
        RawConnection connection = new RawConnection(cluster.bootstrapServers());
        ConsumerGroupHeartbeatResponse answer;
        do {
            connection.send(1, ApiKey.CONSUMER_GROUP_HEARTBEAT, (short) 1, join);
            answer = (ConsumerGroupHeartbeatResponse) connection.nextAnswer(ApiKey.CONSUMER_GROUP_HEARTBEAT, (short) 1);
        } while (answer.memberEpoch() <= 0);
        return connection;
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
