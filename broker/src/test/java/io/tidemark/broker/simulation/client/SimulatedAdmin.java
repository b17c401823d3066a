package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterPartitionReassignmentsRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.ElectLeadersRequest;
import io.tidemark.broker.protocol.message.ElectLeadersResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated operator that creates, changes and deletes topics, reassigns partitions and triggers elections. */
public final class SimulatedAdmin extends SimulatedClient {
    private static final byte TOPIC = 2;
    private static final byte GROUP = 32;
    private static final byte SET = 0;
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    public SimulatedAdmin(World world, ClusterOracle oracle, SimulatedMachine machine, int brokers) {
        super(world, oracle, machine, brokers);
    }

    @Override
    public void start() {
        loop.execute(this::refresh);
    }

    /** Creates a topic, and retries until it exists. */
    public void create(String name, int partitions, int replicationFactor, Map<String, String> configs) {
        CreateTopicsRequest.CreatableTopic topic = new CreateTopicsRequest.CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) replicationFactor);
        create(topic, configs);
    }

    /** Creates a topic with one partition on the given brokers, and retries until it exists. */
    public void create(String name, List<Integer> replicas, Map<String, String> configs) {
        CreateTopicsRequest.CreatableTopic topic = new CreateTopicsRequest.CreatableTopic()
                .setName(name)
                .setNumPartitions(-1)
                .setReplicationFactor((short) -1);
        topic.assignments().add(new CreateTopicsRequest.CreatableReplicaAssignment().setBrokerIds(replicas));
        create(topic, new TreeMap<>(configs));
    }

    private void create(CreateTopicsRequest.CreatableTopic topic, Map<String, String> configs) {
        configs.forEach((key, value) -> topic.configs()
                .add(new CreateTopicsRequest.CreatableTopicConfig().setName(key).setValue(value)));
        create(topic);
    }

    private void create(CreateTopicsRequest.CreatableTopic topic) {
        CreateTopicsRequest request =
                new CreateTopicsRequest().setTimeoutMs(2_000).setTopics(new ArrayList<>(List.of(topic)));
        Runnable again = () -> later(100, () -> create(topic));
        loop.execute(() -> send(
                anyBroker(),
                request,
                -1,
                response -> {
                    CreateTopicsResponse.CreatableTopicResult result =
                            ((CreateTopicsResponse) response).topics().get(0);
                    ErrorCode error = ErrorCode.forCode(result.errorCode());
                    switch (error) {
                        case NONE, TOPIC_ALREADY_EXISTS -> refresh();
                        case INVALID_CONFIG, INVALID_REQUEST, POLICY_VIOLATION ->
                            oracle.onUnexpected(
                                    machine.id(), "CreateTopics failed with " + error + ": " + result.errorMessage());
                        default -> again.run();
                    }
                },
                again));
    }

    public void delete(String name) {
        DeleteTopicsRequest request = new DeleteTopicsRequest()
                .setTimeoutMs(2_000)
                .setTopics(new ArrayList<>(List.of(new DeleteTopicsRequest.DeleteTopicState().setName(name))));
        loop.execute(() -> send(anyBroker(), request, -1, response -> {}, () -> {}));
    }

    public void elect(String name, int partition) {
        elect(name, partition, PREFERRED);
    }

    /** Requests an unclean election, as an operator does if no broker can be elected cleanly. */
    public void electUncleanly(String name, int partition) {
        elect(name, partition, UNCLEAN);
    }

    private void elect(String name, int partition, byte type) {
        ElectLeadersRequest request = new ElectLeadersRequest()
                .setElectionType(type)
                .setTimeoutMs(2_000)
                .setTopicPartitions(new ArrayList<>(List.of(new ElectLeadersRequest.TopicPartitions()
                        .setTopic(name)
                        .setPartitions(new ArrayList<>(List.of(partition))))));
        loop.execute(() -> send(anyBroker(), request, -1, this::onElection, () -> {}));
    }

    private void onElection(ApiMessage response) {
        if (((ElectLeadersResponse) response)
                .replicaElectionResults().stream()
                        .flatMap(topic -> topic.partitionResult().stream())
                        .anyMatch(result -> ErrorCode.forCode(result.errorCode()) == ErrorCode.NONE)) {
            world.trace().cover(Coverage.LEADER_ELECTED_ON_REQUEST);
        }
    }

    public void createPartitions(String name, int count) {
        CreatePartitionsRequest request = new CreatePartitionsRequest()
                .setTimeoutMs(2_000)
                .setTopics(new ArrayList<>(List.of(new CreatePartitionsRequest.CreatePartitionsTopic()
                        .setName(name)
                        .setCount(count)
                        .setAssignments(world.has(Feature.EMPTY_ASSIGNMENTS) ? new ArrayList<>() : null))));
        loop.execute(() -> send(anyBroker(), request, -1, response -> {}, () -> {}));
    }

    /** @param replicas the new replicas, or null to cancel the reassignment */
    public void reassign(String name, int partition, @Nullable List<Integer> replicas) {
        AlterPartitionReassignmentsRequest request = new AlterPartitionReassignmentsRequest()
                .setTimeoutMs(2_000)
                .setTopics(new ArrayList<>(List.of(new AlterPartitionReassignmentsRequest.ReassignableTopic()
                        .setName(name)
                        .setPartitions(
                                new ArrayList<>(List.of(new AlterPartitionReassignmentsRequest.ReassignablePartition()
                                        .setPartitionIndex(partition)
                                        .setReplicas(replicas == null ? null : new ArrayList<>(replicas))))))));
        loop.execute(() -> send(anyBroker(), request, -1, response -> {}, () -> {}));
    }

    public void configure(String name, String key, String value) {
        configure(TOPIC, name, key, value);
    }

    /** Sets a config of a group, which need not exist yet. */
    public void configureGroup(String groupId, String key, String value) {
        configure(GROUP, groupId, key, value);
    }

    private void configure(byte resourceType, String name, String key, String value) {
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                .setResources(new ArrayList<>(List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .setResourceType(resourceType)
                        .setResourceName(name)
                        .setConfigs(new ArrayList<>(List.of(new IncrementalAlterConfigsRequest.AlterableConfig()
                                .setName(key)
                                .setConfigOperation(SET)
                                .setValue(value)))))));
        loop.execute(() -> send(anyBroker(), request, -1, response -> {}, () -> {}));
    }
}
