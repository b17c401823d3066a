package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.tidemark.broker.protocol.message.ElectLeadersRequest;
import io.tidemark.broker.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.tidemark.broker.protocol.message.ElectLeadersResponse;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.state.PartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Asks the controller to elect leaders and to assign replicas. Thread-safe. */
public final class LeaderElection {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final ClusterNodes nodes;

    public LeaderElection(ClusterNodes nodes) {
        this.nodes = nodes;
    }

    /**
     * Elects a broker from the ISR. The assignment stays the same. Returns when the broker acts as the leader.
     *
     * @param state the current state of the partition
     */
    public void elect(PartitionState state, int brokerId) {
        String topic = state.topic();
        int partition = state.partition();
        List<Integer> assignment = state.replicaIds();
        List<Integer> reordered = new ArrayList<>(assignment);
        reordered.remove(Integer.valueOf(brokerId));
        reordered.add(0, brokerId);
        Node broker = nodes.broker(brokerId);
        BackendNode run = broker.current();
        boolean wasUp = !broker.hasEnded(run);
        // Kafka's protocol can only elect the first replica of the assignment.
        Uninterrupted.run(() -> {
            assign(topic, partition, reordered);
            try {
                // The controller's own balancing may have elected the preferred leader first.
                electNow(PREFERRED, topic, partition, answer -> true);
            } finally {
                assign(topic, partition, assignment);
            }
        });
        awaitLeader(topic, partition, brokerId, () -> wasUp && broker.hasEnded(run));
    }

    /** Elects a replica that is not in the ISR. Returns the new leader when it acts as such. */
    public synchronized int electUnclean(String topic, int partition) {
        PartitionState before = nodes.view().partitionOrNull(topic, partition);
        boolean hadNoLeader = before != null && before.leader().isEmpty();
        electNow(UNCLEAN, topic, partition, answer -> hadNoLeader && answer.mayBeRepeated());
        Readiness.awaitNothing(
                nodes,
                () -> nodes.view().hasLeaderInOffice(topic, partition) ? List.of() : List.of("it has no leader"),
                "No broker took over as leader after an unclean election in " + topic + "-" + partition,
                nodes.timeoutMs());
        return nodes.view().partition(topic, partition).leader().orElseThrow();
    }

    /** Changes the assignment of a partition. On return the controller has accepted it. */
    void assign(String topic, int partition, List<Integer> replicas) {
        AlterPartitionReassignmentsResponse response = nodes.callController(
                new AlterPartitionReassignmentsRequest()
                        .setTimeoutMs((int) nodes.timeoutMs())
                        .setTopics(List.of(new ReassignableTopic()
                                .setName(topic)
                                .setPartitions(List.of(new ReassignablePartition()
                                        .setPartitionIndex(partition)
                                        .setReplicas(replicas))))),
                AlterPartitionReassignmentsResponse.class,
                "assign the replicas of " + topic + "-" + partition);
        require(response.errorCode(), topic, partition, "assign the replicas of");
        require(
                response.responses().get(0).partitions().get(0).errorCode(),
                topic,
                partition,
                "assign the replicas of");
    }

    /** @param mayBeNeedless tells whether ELECTION_NOT_NEEDED is a success */
    private void electNow(byte type, String topic, int partition, Predicate<Answer<?>> mayBeNeedless) {
        Answer<ElectLeadersResponse> answer = nodes.askController(
                new ElectLeadersRequest()
                        .setElectionType(type)
                        .setTimeoutMs((int) nodes.timeoutMs())
                        .setTopicPartitions(
                                List.of(new TopicPartitions().setTopic(topic).setPartitions(List.of(partition)))),
                ElectLeadersResponse.class,
                "elect a leader of " + topic + "-" + partition);
        ElectLeadersResponse response = answer.response();
        require(response.errorCode(), topic, partition, "elect a leader of");
        response.replicaElectionResults().forEach(result -> result.partitionResult().stream()
                .filter(elected ->
                        !mayBeNeedless.test(answer) || elected.errorCode() != ErrorCode.ELECTION_NOT_NEEDED.code())
                .forEach(elected -> require(elected.errorCode(), topic, partition, "elect a leader of")));
    }

    private static void require(short errorCode, String topic, int partition, String task) {
        if (errorCode != ErrorCode.NONE.code()) {
            ErrorCode error = ErrorCode.forCode(errorCode);
            String message = "Could not " + task + " " + topic + "-" + partition + ": " + error;
            throw switch (error) {
                case ELECTION_NOT_NEEDED ->
                    new ClusterException(message, new IllegalStateException("The partition has a leader"));
                case ELIGIBLE_LEADERS_NOT_AVAILABLE ->
                    new ClusterException(message, new IllegalStateException("No replica of the partition is running"));
                default -> new ClusterException(message);
            };
        }
    }

    private void awaitLeader(String topic, int partition, int brokerId, BooleanSupplier hasEnded) {
        Readiness.awaitNothing(
                nodes,
                () -> {
                    if (hasEnded.getAsBoolean()) {
                        // It was elected, and a fault has ended it since.
                        nodes.requireNoHalt();
                        return List.of();
                    }
                    ClusterView view = nodes.view();
                    PartitionState state = view.partition(topic, partition);
                    return view.hasLeaderInOffice(topic, partition)
                                    && state.leader().getAsInt() == brokerId
                            ? List.of()
                            : List.of("it is " + state);
                },
                "Broker " + brokerId + " does not lead " + topic + "-" + partition,
                nodes.timeoutMs());
    }
}
