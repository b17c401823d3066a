package io.tidemark.internal.explain.livepage.story;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.connection.NodeConnection;
import io.tidemark.state.GroupState;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The members of a consumer group (KIP-848) that send a heartbeat only when they are told to. */
final class GroupMembers {
    private static final String GROUP = "billing";
    private static final int JOINING = 0;
    private static final int LEAVING = -1;

    private final Cluster cluster;
    private final Map<String, ConsumerGroupHeartbeatRequest> nextHeartbeats = new ConcurrentHashMap<>();

    GroupMembers(Cluster cluster) {
        this.cluster = cluster;
    }

    void join(String name) {
        // The first search for a coordinator creates its topic.
        Story.expect(
                "error of FindCoordinator",
                ErrorCode.NONE,
                () -> cluster.broker(cluster.partition(Story.TOPIC, 0).leader())
                        .send(new FindCoordinatorRequest().setCoordinatorKeys(List.of(GROUP)))
                        .error());
        ConsumerGroupHeartbeatRequest heartbeat = new ConsumerGroupHeartbeatRequest()
                .setGroupId(GROUP)
                .setMemberId(name)
                .setMemberEpoch(JOINING)
                .setRebalanceTimeoutMs((int) Story.PATIENCE.toMillis())
                .setSubscribedTopicNames(List.of(Story.TOPIC))
                .setTopicPartitions(List.of());
        send(heartbeat);
        nextHeartbeats.put(name, heartbeat);
    }

    void leave(String name) {
        nextHeartbeats.remove(name);
        send(new ConsumerGroupHeartbeatRequest()
                .setGroupId(GROUP)
                .setMemberId(name)
                .setMemberEpoch(LEAVING));
    }

    /** Sends heartbeats until the group is stable, and then expects these numbers of partitions. */
    void settle(Integer... partitionCounts) {
        Story.expect("state of the group", GroupState.STABLE, () -> {
            nextHeartbeats.values().forEach(this::send);
            return cluster.group(GROUP).snapshot().state();
        });
        expect(partitionCounts);
    }

    /** Waits until the members, in the order of their names, have these numbers of partitions. */
    void expect(Integer... partitionCounts) {
        Story.expect(
                "number of partitions of each member",
                List.of(partitionCounts),
                () -> cluster.group(GROUP).snapshot().members().stream()
                        .sorted(Comparator.comparing(GroupState.Member::clientId))
                        .map(member -> member.assigned().size())
                        .toList());
    }

    /** Sends a heartbeat until it is accepted, and changes it so that it confirms the answer when it is sent again. */
    private void send(ConsumerGroupHeartbeatRequest heartbeat) {
        Story.expect("error of the heartbeat", ErrorCode.NONE, () -> {
            ConsumerGroupHeartbeatResponse answer = ask(heartbeat);
            if (answer.errorCode() == ErrorCode.NONE.code()) {
                heartbeat.setMemberEpoch(answer.memberEpoch());
            }
            ConsumerGroupHeartbeatResponse.Assignment assignment = answer.assignment();
            if (assignment != null) {
                heartbeat.setTopicPartitions(assignment.topicPartitions().stream()
                        .map(topic -> new ConsumerGroupHeartbeatRequest.TopicPartitions()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions()))
                        .toList());
            }
            return ErrorCode.forCode(answer.errorCode());
        });
    }

    private ConsumerGroupHeartbeatResponse ask(ConsumerGroupHeartbeatRequest heartbeat) {
        ClusterNode coordinator =
                cluster.broker(cluster.groups().coordinatorPartition(GROUP).leader());
        ApiKey api = ApiKey.CONSUMER_GROUP_HEARTBEAT;
        try (NodeConnection connection = NodeConnection.open(coordinator.address(), Story.STEP_TIMEOUT_MS)) {
            return (ConsumerGroupHeartbeatResponse)
                    connection.ask(api, api.maxStableVersion(), heartbeat.memberId(), heartbeat);
        } catch (IOException e) {
            throw new ClusterException(
                    "The " + coordinator + " has not answered the heartbeat of " + heartbeat.memberId()
                            + "; heal the cluster",
                    e);
        }
    }
}
