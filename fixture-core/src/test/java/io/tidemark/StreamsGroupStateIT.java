package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.tidemark.state.StreamsGroupState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The state of streams groups (KIP-1071), for a member that joins as Kafka Streams does. */
@Timeout(120)
class StreamsGroupStateIT {
    @Test
    void showsTopologyAndTasks() {
        try (Cluster cluster = Cluster.builder()
                // The connection of the member is closed after its request.
                .config("tidemark.group.disconnect.timeout.ms", "0")
                .topic("words", topic -> topic.partitions(2))
                .start()) {
            cluster.broker(1).send(new FindCoordinatorRequest().setCoordinatorKeys(List.of("word-count")));
            await("the coordinator")
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> cluster.broker(1).send(joining()).error() == ErrorCode.NONE);

            cluster.group("word-count").awaitAssigned("words", Duration.ofSeconds(20));

            assertThat(cluster.group("word-count"))
                    .hasType("streams")
                    .hasTopologyEpoch(0)
                    .hasActiveTasks("0_0", "0_1")
                    .hasStandbyTasks();
            StreamsGroupState state = cluster.group("word-count").streams();
            assertThat(state.subtopologies())
                    .singleElement()
                    .satisfies(part -> assertThat(part.sourceTopics()).containsExactly("words"));
            assertThatThrownBy(() -> assertThat(cluster.group("word-count")).hasActiveTasks("0_0"))
                    .hasMessageContaining("active tasks")
                    .hasMessageContaining("[0_0, 0_1]");

            String clientId =
                    cluster.group("word-count").snapshot().members().get(0).clientId();
            assertThat(cluster.groups().expireMember("word-count", clientId)).isEqualTo(1);
            assertThat(cluster.group("word-count")).hasMembers(0);
        }
    }

    private static StreamsGroupHeartbeatRequest joining() {
        return new StreamsGroupHeartbeatRequest()
                .setGroupId("word-count")
                .setMemberId("member")
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("words")))))
                .setActiveTasks(new ArrayList<>())
                .setStandbyTasks(new ArrayList<>())
                .setWarmupTasks(new ArrayList<>())
                .setClientTags(new ArrayList<>());
    }
}
