package io.tidemark.internal.lifecycle;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.ClusterView;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.settings.TopicSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Creates topics through a node's request router, so that no client is needed. */
final class TopicCreation {
    private static final int MAX_PLACED_PARTITIONS = 10_000;

    private final ClusterNodes nodes;
    private final boolean isShared;
    private final Consumer<Uuid> created;

    /**
     * @param isShared true if others use the cluster too. An equal topic may then be theirs, and must not be deleted with those
     *     of the test
     * @param created receives the id of each topic that the controller reports as created, also if another one is refused
     */
    TopicCreation(ClusterNodes nodes, boolean isShared, Consumer<Uuid> created) {
        this.nodes = nodes;
        this.isShared = isShared;
        this.created = created;
    }

    /**
     * Returns when the controller has committed the topics; the brokers learn of them a little later. If enough brokers
     * run, the first one leads partition 0, the second one partition 1, and so on, so that tests can rely on it.
     * Otherwise the controller assigns the replicas.
     */
    void create(List<TopicSpec> topics, long timeoutMs) {
        if (topics.isEmpty()) {
            return;
        }
        ClusterView before = nodes.viewOfMetadata();
        List<Integer> running = nodes.runningBrokerIds();
        CreateTopicsRequest request = request(topics, nodes.brokers().size(), running, timeoutMs);
        Answer<CreateTopicsResponse> answer =
                nodes.askController(request, CreateTopicsResponse.class, "have the controller create topics");
        answer.response().topics().stream()
                .filter(result -> result.errorCode() == ErrorCode.NONE.code())
                .forEach(result -> created.accept(result.topicId()));
        List<TopicSpec> misplaced = new ArrayList<>();
        for (CreateTopicsResponse.CreatableTopicResult result :
                answer.response().topics()) {
            if (result.errorCode() == ErrorCode.NONE.code()) {
                continue;
            }
            TopicSpec topic = topics.stream()
                    .filter(each -> result.name().equals(each.name()))
                    .findFirst()
                    .orElseThrow();
            boolean mayBeOwn = !isShared
                    && !before.hasTopic(result.name())
                    && answer.isRepetition(result.errorCode(), ErrorCode.TOPIC_ALREADY_EXISTS);
            if (result.errorCode() == ErrorCode.INVALID_REPLICA_ASSIGNMENT.code()
                    && !nodes.runningBrokerIds().containsAll(running)) {
                misplaced.add(topic);
            } else if (!(mayBeOwn && existsAs(request.topics().get(topics.indexOf(topic)), timeoutMs))) {
                throw new ClusterException(
                        "Topic [" + result.name() + "] was refused with " + ErrorCode.forCode(result.errorCode())
                                + (result.errorMessage() == null ? "" : ": " + result.errorMessage()));
            }
        }
        create(misplaced, timeoutMs);
    }

    /** Returns false if the topic is not the one that was asked for, so that a client has created it meanwhile. */
    private boolean existsAs(CreateTopicsRequest.CreatableTopic wanted, long timeoutMs) {
        MetadataReport metadata = Wait.upTo(timeoutMs, "the topic " + wanted.name())
                .failingOn(nodes::requireNoHalt)
                .until(nodes::viewOfMetadata, view -> view.hasTopic(wanted.name()))
                .metadata();
        MetadataReport.Topic found = metadata == null ? null : metadata.topic(wanted.name());
        if (metadata == null || found == null) {
            return false;
        }
        List<List<Integer>> replicas = found.partitions().values().stream()
                .map(MetadataReport.Partition::replicas)
                .toList();
        boolean hasReplicas = wanted.assignments().isEmpty()
                ? replicas.size() == wanted.numPartitions()
                        && replicas.getFirst().size() == wanted.replicationFactor()
                : replicas.equals(wanted.assignments().stream()
                        .map(CreateTopicsRequest.CreatableReplicaAssignment::brokerIds)
                        .toList());
        Map<String, String> configs = metadata.configsOfTopic(wanted.name());
        return hasReplicas
                && configs.size() == wanted.configs().size()
                && wanted.configs().stream()
                        .allMatch(config -> Objects.equals(config.value(), configs.get(config.name())));
    }

    private static CreateTopicsRequest request(
            List<TopicSpec> topics, int brokers, List<Integer> running, long timeoutMs) {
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
            topic.config()
                    .forEach((name, value) -> wanted.configs()
                            .add(new CreateTopicsRequest.CreatableTopicConfig()
                                    .setName(name)
                                    .setValue(value)));
            request.topics().add(wanted);
        }
        return request;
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
