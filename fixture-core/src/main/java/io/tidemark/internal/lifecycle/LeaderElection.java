package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsResponse;
import io.tidemark.broker.protocol.message.ElectLeadersRequest;
import io.tidemark.broker.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.tidemark.broker.protocol.message.ElectLeadersResponse;
import io.tidemark.broker.types.TopicPartition;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Asks the controller to elect leaders and to assign replicas. Thread-safe. */
public final class LeaderElection {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;
    private static final String ASSIGN = "assign the replicas of";
    private static final String ELECT = "elect a leader of";
    /** Apache Kafka's controller refuses a request that leads to more than 10,000 records. */
    private static final int MAX_PARTITIONS_PER_REQUEST = 5_000;

    private final ClusterNodes nodes;

    public LeaderElection(ClusterNodes nodes) {
        this.nodes = nodes;
    }

    /** @param state the current state of the partition */
    public record NewLeader(PartitionState state, int brokerId) {
        private Assignment current() {
            return new Assignment(state, state.replicaIds());
        }

        private Assignment preferring() {
            List<Integer> reordered = new ArrayList<>(state.replicaIds());
            reordered.remove(Integer.valueOf(brokerId));
            reordered.add(0, brokerId);
            return new Assignment(state, reordered);
        }

        private boolean isInOffice(ClusterView view) {
            PartitionState now = in(view);
            return ClusterView.hasLeaderInOffice(now) && now.leader().getAsInt() == brokerId;
        }

        /** Returns the state of the partition in a later view. */
        public PartitionState in(ClusterView view) {
            return view.partition(state.topic(), state.partition());
        }
    }

    record Assignment(PartitionState state, List<Integer> replicas) {}

    /** Elects brokers from the ISRs, all at once. The assignments stay the same. Returns when the brokers act as the leaders. */
    public void elect(List<NewLeader> leaders) {
        Map<Integer, BooleanSupplier> hasEnded = new HashMap<>();
        leaders.forEach(leader -> hasEnded.computeIfAbsent(leader.brokerId(), this::watchEnd));
        // Kafka's protocol can only elect the first replica of the assignment.
        Uninterrupted.run(() -> inRequests(leaders).forEach(some -> {
            List<Assignment> reordered =
                    some.stream().map(NewLeader::preferring).toList();
            AlterPartitionReassignmentsResponse response = send(reordered);
            try {
                // If the controller has refused one partition, the others still need their assignments back.
                requireAssigned(reordered, response);
                // The controller's own balancing may have elected the preferred leader first.
                electNow(
                        PREFERRED,
                        some.stream().map(leader -> nameOf(leader.state())).toList(),
                        answer -> true);
            } finally {
                assign(some.stream().map(NewLeader::current).toList());
            }
        }));
        awaitLeaders(leaders, hasEnded);
    }

    /** Returns a view that has the partitions of these leaders. */
    public ClusterView viewOf(List<NewLeader> leaders) {
        return leaders.size() == 1
                ? nodes.view(
                        leaders.getFirst().state().topic(),
                        leaders.getFirst().state().partition())
                : nodes.view();
    }

    /** Returns the condition that a broker which is up now has ended since. */
    private BooleanSupplier watchEnd(int brokerId) {
        Node broker = nodes.broker(brokerId);
        BackendNode run = broker.current();
        boolean wasUp = !broker.hasEnded(run);
        return () -> wasUp && broker.hasEnded(run);
    }

    /** Elects a replica that is not in the ISR. Returns the new leader when it acts as such. */
    public synchronized int electUnclean(String topic, int partition) {
        PartitionState before = nodes.view(topic, partition).partitionOrNull(topic, partition);
        boolean hadNoLeader = before != null && before.leader().isEmpty();
        electNow(
                UNCLEAN,
                List.of(new TopicPartition(topic, partition)),
                answer -> hadNoLeader && answer.mayBeRepeated());
        Readiness.awaitNothing(
                nodes,
                () -> nodes.view(topic, partition).hasLeaderInOffice(topic, partition)
                        ? List.of()
                        : List.of("it has no leader"),
                "No broker took over as leader after an unclean election in " + topic + "-" + partition,
                nodes.timeoutMs());
        return nodes.view(topic, partition).partition(topic, partition).leader().orElseThrow();
    }

    /** Changes the assignments of partitions. On return the controller has accepted them. */
    void assign(List<Assignment> assignments) {
        inRequests(assignments).forEach(some -> requireAssigned(some, send(some)));
    }

    private static <T> List<List<T>> inRequests(List<T> all) {
        List<List<T>> requests = new ArrayList<>();
        for (int from = 0; from < all.size(); from += MAX_PARTITIONS_PER_REQUEST) {
            requests.add(all.subList(from, Math.min(all.size(), from + MAX_PARTITIONS_PER_REQUEST)));
        }
        return requests;
    }

    private AlterPartitionReassignmentsResponse send(List<Assignment> assignments) {
        Map<String, ReassignableTopic> topics = new LinkedHashMap<>();
        for (Assignment assignment : assignments) {
            topics.computeIfAbsent(assignment.state().topic(), name -> new ReassignableTopic().setName(name))
                    .partitions()
                    .add(new ReassignablePartition()
                            .setPartitionIndex(assignment.state().partition())
                            .setReplicas(assignment.replicas()));
        }
        return nodes.callController(
                new AlterPartitionReassignmentsRequest()
                        .setTimeoutMs((int) nodes.timeoutMs())
                        .setTopics(List.copyOf(topics.values())),
                AlterPartitionReassignmentsResponse.class,
                ASSIGN + " " + describe(assignments.getFirst().state().name(), assignments.size()));
    }

    private static void requireAssigned(List<Assignment> assignments, AlterPartitionReassignmentsResponse response) {
        require(response.errorCode(), describe(assignments.getFirst().state().name(), assignments.size()), ASSIGN);
        response.responses()
                .forEach(topic -> topic.partitions()
                        .forEach(result ->
                                require(result.errorCode(), topic.name() + "-" + result.partitionIndex(), ASSIGN)));
    }

    /** @param mayBeNeedless tells whether ELECTION_NOT_NEEDED is a success */
    private void electNow(byte type, List<TopicPartition> partitions, Predicate<Answer<?>> mayBeNeedless) {
        Map<String, TopicPartitions> topics = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(partition.topic(), name -> new TopicPartitions().setTopic(name))
                    .partitions()
                    .add(partition.partition());
        }
        String subject = describe(partitions.getFirst().toString(), partitions.size());
        Answer<ElectLeadersResponse> answer = nodes.askController(
                new ElectLeadersRequest()
                        .setElectionType(type)
                        .setTimeoutMs((int) nodes.timeoutMs())
                        .setTopicPartitions(List.copyOf(topics.values())),
                ElectLeadersResponse.class,
                ELECT + " " + subject);
        ElectLeadersResponse response = answer.response();
        require(response.errorCode(), subject, ELECT);
        response.replicaElectionResults()
                .forEach(result -> result.partitionResult().stream()
                        .filter(elected -> !mayBeNeedless.test(answer)
                                || elected.errorCode() != ErrorCode.ELECTION_NOT_NEEDED.code())
                        .forEach(elected ->
                                require(elected.errorCode(), result.topic() + "-" + elected.partitionId(), ELECT)));
    }

    private static TopicPartition nameOf(PartitionState state) {
        return new TopicPartition(state.topic(), state.partition());
    }

    /** Returns for example {@code orders-0}, or {@code orders-0 and 5 more}. */
    private static String describe(String firstPartition, int count) {
        return count == 1 ? firstPartition : firstPartition + " and " + (count - 1) + " more";
    }

    private static void require(short errorCode, String partitions, String task) {
        if (errorCode != ErrorCode.NONE.code()) {
            ErrorCode error = ErrorCode.forCode(errorCode);
            String message = "Could not " + task + " " + partitions + ": " + error;
            throw switch (error) {
                case ELECTION_NOT_NEEDED ->
                    new ClusterException(message, new IllegalStateException("The partition has a leader"));
                case ELIGIBLE_LEADERS_NOT_AVAILABLE ->
                    new ClusterException(message, new IllegalStateException("No replica of the partition is running"));
                default -> new ClusterException(message);
            };
        }
    }

    private void awaitLeaders(List<NewLeader> leaders, Map<Integer, BooleanSupplier> hasEnded) {
        List<NewLeader> pending = new ArrayList<>(leaders);
        NewLeader first = leaders.getFirst();
        Readiness.awaitNothing(
                nodes,
                () -> {
                    // Such a broker was elected, and a fault has ended it since.
                    if (pending.removeIf(leader -> Objects.requireNonNull(hasEnded.get(leader.brokerId()))
                            .getAsBoolean())) {
                        nodes.requireNoHalt();
                    }
                    ClusterView view = viewOf(leaders);
                    pending.removeIf(leader -> leader.isInOffice(view));
                    return pending.stream()
                            .limit(1)
                            .map(leader -> "it is " + leader.in(view))
                            .toList();
                },
                leaders.size() == 1
                        ? "Broker " + first.brokerId() + " does not lead "
                                + first.state().name()
                        : "One of " + leaders.size() + " partitions is not led by the elected broker",
                nodes.timeoutMs());
    }
}
