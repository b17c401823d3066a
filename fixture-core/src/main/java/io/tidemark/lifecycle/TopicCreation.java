package io.tidemark.lifecycle;

import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.node.ClusterNodes;
import io.tidemark.node.Outcome;
import io.tidemark.settings.TopicSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Creates topics through a node's request router, so that no client is needed. */
final class TopicCreation {
    private static final int MAX_PLACED_PARTITIONS = 10_000;

    private TopicCreation() {}

    /**
     * Returns when the controller has committed the topics; the brokers learn of them a little later. If enough brokers
     * run, the first one leads partition 0, the second one partition 1, and so on, so that tests can rely on it.
     * Otherwise the controller assigns the replicas.
     *
     * @param running the ids of the running brokers in ascending order
     * @param created receives the id of each topic that was created, also if another one is refused
     */
    static void create(
            ClusterNodes nodes,
            List<TopicSpec> topics,
            int brokers,
            List<Integer> running,
            long timeoutMs,
            Consumer<Uuid> created) {
        CreateTopicsRequest request =
                new CreateTopicsRequest().setTimeoutMs((int) Math.min(timeoutMs, Integer.MAX_VALUE));
        for (TopicSpec topic : topics) {
            CreateTopicsRequest.CreatableTopic wanted =
                    new CreateTopicsRequest.CreatableTopic().setName(Objects.requireNonNull(topic.name()));
            if (topic.partitions() > MAX_PLACED_PARTITIONS) {
                // The controller refuses so many, and their places might not fit into the heap.
                wanted.setNumPartitions(topic.partitions()).setReplicationFactor((short) -1);
            } else if (topic.replicas().isEmpty()) {
                place(wanted, topic.partitions(), topic.replicationFactorAmong(brokers), running);
            } else {
                assign(wanted, topic.replicas());
            }
            topic.config().forEach((name, value) -> wanted.configs()
                    .add(new CreateTopicsRequest.CreatableTopicConfig()
                            .setName(name)
                            .setValue(value)));
            request.topics().add(wanted);
        }
        CreateTopicsResponse response = (CreateTopicsResponse) Outcome.await(
                nodes.controllerEndpoint().current().send(new CallApi(request)),
                timeoutMs,
                "have the controller create topics",
                nodes);
        response.topics().stream()
                .filter(result -> result.errorCode() == ErrorCode.NONE.code())
                .forEach(result -> created.accept(result.topicId()));
        for (CreateTopicsResponse.CreatableTopicResult result : response.topics()) {
            if (result.errorCode() != ErrorCode.NONE.code()) {
                throw new ClusterException("Topic [" + result.name() + "] was refused with "
                        + ErrorCode.forCode(result.errorCode())
                        + (result.errorMessage() == null ? "" : ": " + result.errorMessage()));
            }
        }
    }

    private static void assign(CreateTopicsRequest.CreatableTopic wanted, List<List<Integer>> replicas) {
        wanted.setNumPartitions(-1).setReplicationFactor((short) -1);
        for (int partition = 0; partition < replicas.size(); partition++) {
            wanted.assignments()
                    .add(new CreateTopicsRequest.CreatableReplicaAssignment()
                            .setPartitionIndex(partition)
                            .setBrokerIds(replicas.get(partition)));
        }
    }

    private static void place(
            CreateTopicsRequest.CreatableTopic wanted, int partitions, int replicas, List<Integer> running) {
        if (running.size() < replicas) {
            wanted.setNumPartitions(partitions).setReplicationFactor((short) replicas);
            return;
        }
        List<List<Integer>> assignment = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            int first = partition;
            assignment.add(IntStream.range(0, replicas)
                    .mapToObj(replica -> running.get((first + replica) % running.size()))
                    .toList());
        }
        assign(wanted, assignment);
    }
}
