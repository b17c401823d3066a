package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.message.AlterReplicaLogDirsRequest;
import io.tidemark.broker.protocol.message.DeleteRecordsRequest;
import io.tidemark.broker.protocol.message.DeleteRecordsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A simulated operator that deletes old records, and moves replicas between log directories. */
public final class StorageAdmin extends SimulatedClient {
    private static final byte BROKER = 4;
    private static final byte SET = 0;

    private final SimulatedCluster cluster;
    private final boolean deletes;
    private boolean isEnding;

    public StorageAdmin(World world, ClusterOracle oracle, SimulatedCluster cluster, boolean deletes) {
        super(world, oracle, cluster.newClientMachine(), cluster.brokers().size());
        this.cluster = cluster;
        this.deletes = deletes;
    }

    @Override
    public void start() {
        if (deletes) {
            repeat(this::delete);
        }
        if (world.has(Feature.DIRECTORIES)) {
            repeat(this::move);
            if (random.nextBoolean()) {
                loop.execute(this::throttleMoves);
            }
        }
    }

    public void end() {
        isEnding = true;
    }

    private void repeat(Consumer<PartitionModel> action) {
        later(random.nextLong(50, 1_200), () -> {
            if (!isEnding) {
                List<PartitionModel> all = oracle.existingPartitions();
                action.accept(all.get(random.nextInt(all.size())));
                repeat(action);
            }
        });
    }

    /** Deletes records that a read_committed consumer could have read, or tries to delete uncommitted ones. */
    private void delete(PartitionModel model) {
        HostedPartition leader = oracle.replica(model.decided.leader(), model);
        if (leader == null || !model.name.topic().startsWith("topic")) {
            return;
        }
        boolean isBeyond = random.nextInt(4) == 0
                && leader.log().producers().active().stream()
                        .allMatch(producer -> producer.openTransactionOffset() < 0);
        long offset = isBeyond ? leader.logEndOffset() : random.nextLong(leader.lastStableOffset() + 1);
        LongConsumer onDeleted = oracle.deletions().onAsked(model, offset);
        DeleteRecordsRequest.DeleteRecordsTopic topic =
                new DeleteRecordsRequest.DeleteRecordsTopic().setName(model.name.topic());
        topic.partitions()
                .add(new DeleteRecordsRequest.DeleteRecordsPartition()
                        .setPartitionIndex(model.name.partition())
                        .setOffset(offset));
        send(
                model.decided.leader(),
                new DeleteRecordsRequest().setTimeoutMs(1_000).setTopics(List.of(topic)),
                -1,
                response -> {
                    DeleteRecordsResponse.DeleteRecordsPartitionResult result = ((DeleteRecordsResponse) response)
                            .topics()
                            .get(0)
                            .partitions()
                            .get(0);
                    if (result.errorCode() == 0) {
                        onDeleted.accept(result.lowWatermark());
                    }
                },
                () -> {});
    }

    private void move(PartitionModel model) {
        List<Integer> replicas = model.decided.replicas();
        SimulatedNode broker = cluster.broker(replicas.get(random.nextInt(replicas.size())));
        Path to = broker.logDirs().get(random.nextInt(broker.logDirs().size()));
        world.trace().note(world.nowUs(), machine.id(), "MOVE " + model.name + " to " + to.getFileName(), 0, 0);
        AlterReplicaLogDirsRequest.AlterReplicaLogDir directory = new AlterReplicaLogDirsRequest.AlterReplicaLogDir()
                .setPath(to.toAbsolutePath().toString());
        directory
                .topics()
                .add(new AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic()
                        .setName(model.name.topic())
                        .setPartitions(List.of(model.name.partition())));
        send(broker.id(), new AlterReplicaLogDirsRequest().setDirs(List.of(directory)), -1, response -> {}, () -> {});
    }

    /** Makes moves so slow that their logs are compacted and truncated meanwhile. */
    private void throttleMoves() {
        IncrementalAlterConfigsRequest.AlterConfigsResource all =
                new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .setResourceType(BROKER)
                        .setResourceName("");
        all.configs()
                .add(new IncrementalAlterConfigsRequest.AlterableConfig()
                        .setName("replica.alter.log.dirs.io.max.bytes.per.second")
                        .setConfigOperation(SET)
                        .setValue("1500"));
        send(
                anyBroker(),
                new IncrementalAlterConfigsRequest().setResources(List.of(all)),
                -1,
                response -> {},
                () -> {});
    }
}
