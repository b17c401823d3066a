package io.tidemark.broker.simulation;

import static io.tidemark.broker.simulation.client.Stage.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.client.ScriptedClient;
import io.tidemark.broker.simulation.client.SimulatedProducer;
import io.tidemark.broker.simulation.client.Stage;
import io.tidemark.broker.simulation.oracle.EndChecks;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The scripts of the scenarios about replicas and controllers. */
final class ReplicaScripts {
    private ReplicaScripts() {}

    /** A follower leaves the ISR for the ELR, while its leader does not know that min.insync.replicas was raised. */
    static void unseenMinIsr(World world) {
        Stage stage = new Stage(
                world,
                1,
                Map.of("controller.quorum.fetch.timeout.ms", "20000", "controller.quorum.request.timeout.ms", "20000"));
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2, 3));
        new SimulatedProducer(world, stage.oracle, stage.cluster.newClientMachine(), Stage.BROKERS, 1, TOPIC, 1)
                .start();
        stage.await("a record is committed", () -> partition.committedCount() > 0);
        stage.withholdMetadata(1);
        stage.admin.configure(TOPIC, "min.insync.replicas", "3");
        stage.fabric.block(1, 3, true);
        stage.await("broker 3 is in the ELR", () -> partition.decided.elr().contains(3));
        world.runFor(World.SECOND);
        int committed = partition.committedCount();
        stage.fabric.heal();
        stage.await("more records are committed", () -> partition.committedCount() > committed);
    }

    /** All voters lose power right after their first election. */
    static void newQuorumLosesPower(World world) {
        Stage stage = new Stage(world, 5, Map.of());
        stage.await("the quorum has a leader", () -> stage.cluster.activeController() != null);
        stage.cluster
                .controllers()
                .forEach(voter -> voter.losePower(world.random().nextLong()));
        stage.cluster.controllers().forEach(SimulatedNode::start);
        stage.create(TOPIC, List.of(1, 2, 3));
    }

    /** A controller still shuts down when the faults are healed. The cluster has recovered only after its next start. */
    static void shutdownAtTheHeal(World world) {
        Stage stage = new Stage(world, 3, Map.of());
        stage.create(TOPIC, List.of(1, 2, 3));
        SimulatedNode controller = stage.cluster.activeController();
        stage.isolate(controller.id());
        controller.shutdown(controller::start);
        world.runFor(100 * World.MS);
        assertThat(controller.isStopping())
                .as("the controller still shuts down")
                .isTrue();
        assertThat(controller.isUp()).isTrue();

        stage.fabric.heal();
        stage.await("all nodes run", () -> stage.cluster.missing().isEmpty());

        assertThat(controller.incarnation()).isEqualTo(2);
        stage.await(
                "all nodes have the same metadata",
                () -> EndChecks.metadataDifference(stage.cluster, stage.oracle).isEmpty());
    }

    /** The disk of a follower fails while it restarts its log at the leader's log start offset. */
    static void diskFailsInTruncation(World world) throws IOException {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2));
        ScriptedClient client = new ScriptedClient(stage);
        client.write(1, partition, 1);
        stage.cut(2, 1);
        client.write(1, partition, 4, (short) 1);
        stage.awaitIsr(partition, 1);
        stage.await("the records are committed", () -> partition.committedCount() == 5);
        client.deleteRecords(partition, 3);
        // The fetch that was under way must time out, or its answer would be the first thing to be written.
        world.runFor(4 * World.SECOND);
        HostedPartition follower = stage.replica(2, partition);
        SimulatedNode node = stage.cluster.broker(2);
        node.machine().diskFaults().failing(1, follower.log().directory());

        stage.fabric.heal();
        stage.await("the follower is offline", follower::isOffline);

        assertThat(follower.highWatermark()).isEqualTo(3).isGreaterThan(follower.logEndOffset());
        node.machine().diskFaults().heal();
        node.kill();
        node.start();
        stage.awaitIsr(partition, 1, 2);
        assertThat(stage.replica(2, partition).logStartOffset()).isEqualTo(3);
        awaitEqualLogs(stage, partition);
    }

    /**
     * A former leader ends with a batch that was never committed, just where the log of its successor starts. The leader
     * epochs show no divergence there, so it still knows the producer, as in Kafka.
     */
    static void divergenceBelowLogStart(World world) {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2, 3));
        ScriptedClient client = new ScriptedClient(stage);
        long producer = client.newProducerId();
        client.write(1, partition, 1);
        stage.isolate(1);
        assertThat(client.produce(1, partition, producer, 0)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        client.write(2, partition, 2);
        client.deleteRecords(partition, 2);
        HostedPartition former = stage.replica(1, partition);
        assertThat(former.logEndOffset()).isEqualTo(stage.replica(2, partition).logStartOffset());
        assertThat(former.log().producers().active()).hasSize(1);

        stage.fabric.heal();
        stage.awaitIsr(partition, 1, 2, 3);

        assertThat(former.log().producers().active()).hasSize(1);
    }

    /** A leader tells a follower to truncate. That response arrives only when it leads again, and the follower has committed records there. */
    static void divergenceOfAnEarlierEpoch(World world) {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2, 3));
        ScriptedClient client = new ScriptedClient(stage);
        // Broker 3 keeps its connection to this leader.
        client.write(1, partition, 1);
        elect(stage, partition, List.of(3, 1, 2));
        world.runFor(World.SECOND);
        stage.fabric.withhold(3, 1, ApiKey.FETCH);
        stage.fabric.withhold(3, 2, ApiKey.FETCH);
        client.write(3, partition, 1, (short) 1);
        stage.fabric.block(1, 3, true);
        HostedPartition follower = stage.replica(3, partition);

        // Broker 1 must know that it leads before it gets the fetch.
        int controller = stage.cluster.controllers().get(0).id();
        stage.fabric.block(controller, 3, true);
        elect(stage, partition, List.of(1, 2, 3));
        stage.fabric.block(controller, 3, false);
        world.runFor(100 * World.MS);
        assertThat(follower.logEndOffset()).as("the end before the truncation").isEqualTo(2);
        elect(stage, partition, List.of(2, 1, 3));
        client.write(2, partition, 2);
        elect(stage, partition, List.of(1, 2, 3));
        world.runFor(100 * World.MS);
        stage.fabric.heal();
        client.write(1, partition, 1);

        assertThat(follower.logEndOffset()).isEqualTo(4);
    }

    /** Reorders the replicas of a partition, and elects the first one. */
    private static void elect(Stage stage, PartitionModel partition, List<Integer> replicas) {
        stage.admin.reassign(TOPIC, 0, replicas);
        stage.await(
                "the replicas are " + replicas,
                () -> partition.decided.replicas().equals(replicas));
        stage.admin.elect(TOPIC, 0);
        stage.awaitLeader(replicas.get(0), partition);
    }

    /** After an unclean election, a follower ends at the leader's log start offset, which lies within a batch. It gives up, as in Kafka. */
    static void followerEndsWithinFirstBatch(World world) {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2), Map.of("unclean.leader.election.enable", "true"));
        ScriptedClient client = new ScriptedClient(stage);
        client.write(1, partition, 1);
        stage.fabric.withhold(1, 2, ApiKey.FETCH);
        client.write(1, partition, 1, (short) 1);
        stage.await("only broker 1 has a committed record", () -> partition.committedCount() == 2);
        SimulatedNode former = stage.cluster.broker(1);
        stage.cut(1, 2);
        former.shutdown(() -> {});
        stage.await("broker 1 is down", () -> !former.isUp());
        client.writeBatch(2, partition, 3);
        client.deleteRecords(partition, 2);
        former.start();
        HostedPartition follower = stage.replica(1, partition);
        assertThat(follower.logEndOffset())
                .isEqualTo(follower.highWatermark())
                .isEqualTo(stage.replica(2, partition).logStartOffset());

        stage.fabric.heal();
        stage.await(
                "the follower gives up", () -> stage.oracle.givenUp(partition).equals(List.of(1)));

        assertThat(follower.logEndOffset()).isEqualTo(2);
        stage.admin.reassign(TOPIC, 0, List.of(2, 3));
        stage.awaitIsr(partition, 2, 3);
    }

    /** A broker learns in one step that its replica was removed and added again. It must report the directory again. */
    static void replicaRemovedAndAdded(World world) {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2));
        HostedPartition replica = stage.replica(2, partition);
        stage.withholdMetadata(2);
        stage.admin.reassign(TOPIC, 0, List.of(1));
        stage.await("broker 2 is removed", () -> !partition.decided.replicas().contains(2));
        stage.admin.reassign(TOPIC, 0, List.of(1, 2));
        stage.await("broker 2 is added", () -> partition.decided.replicas().contains(2));
        assertThat(stage.oracle.directories().missing(partition)).isNotEmpty();

        stage.fabric.heal();

        stage.await(
                "the controller knows the directory",
                () -> stage.oracle.directories().missing(partition).isEmpty());
        assertThat(stage.replica(2, partition)).isSameAs(replica);
    }

    /**
     * A reassignment is cancelled while only a new replica is in sync. With unclean elections, the old replica leads
     * again, and the records that it lacks are lost.
     */
    static void cancelledReassignment(World world) throws IOException {
        Stage stage = new Stage(world, 1, Map.of());
        PartitionModel partition = stage.create(TOPIC, List.of(1), Map.of("unclean.leader.election.enable", "true"));
        ScriptedClient client = new ScriptedClient(stage);
        client.write(1, partition, 1);
        stage.cut(3, 1, 2);
        stage.admin.reassign(TOPIC, 0, List.of(2, 3));
        stage.awaitIsr(partition, 1, 2);
        stage.cut(1, 2);
        stage.cluster.broker(1).kill();
        client.write(2, partition, 2);
        stage.cluster.broker(1).start();
        stage.await("broker 1 is back", () -> stage.oracle.decided().cluster().isActive(1));
        assertThat(partition.decided.isr()).containsExactly(2);
        assertThat(partition.committedCount()).isEqualTo(3);

        stage.admin.reassign(TOPIC, 0, null);
        stage.awaitLeader(1, partition);

        assertThat(partition.decided.replicas()).containsExactly(1);
        assertThat(partition.committedCount()).isEqualTo(1);
        client.write(1, partition, 1);
        awaitEqualLogs(stage, partition);
    }

    /** Before Kafka 3.7 the metadata has no directories, so a broker that reported them would never stop. */
    static void metadataWithoutDirectories(World world) {
        Stage stage = new Stage(world, 1, Map.of("tidemark.kafka.release", "3.6"));
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2, 3));
        stage.cluster.broker(3).kill();
        stage.awaitIsr(partition, 1, 2);
        world.runFor(2 * World.SECOND);
        long lastOffset = stage.oracle.decided().lastOffset();

        world.runFor(3 * World.SECOND);

        assertThat(stage.cluster
                        .broker(1)
                        .identity(stage.cluster.broker(1).logDirs().get(0)))
                .contains("directory.id=")
                .doesNotContain("directory.id=" + partition.decided.directory(1));
        assertThat(stage.oracle.decided().lastOffset())
                .as("the last offset of the metadata of an idle cluster")
                .isEqualTo(lastOffset);
    }

    /** A broker restarts with the checkpoint of a deleted topic in one directory, and a new topic of its name in another. */
    static void checkpointOfDeletedTopic(World world) throws IOException {
        Stage stage = new Stage(world, 1, Map.of("replica.high.watermark.checkpoint.interval.ms", "600000"));
        SimulatedNode node = stage.cluster.broker(1);
        PartitionModel deleted = stage.create(TOPIC, List.of(1));
        ScriptedClient client = new ScriptedClient(stage);
        client.write(1, deleted, 5);
        Path first = stage.replica(1, deleted).log().directory().getParent();
        stage.restart(1);
        stage.awaitLeader(1, deleted);
        stage.admin.delete(TOPIC);
        stage.await("the topic is deleted", () -> stage.oracle.replica(1, deleted) == null);
        // This topic takes the directory that has become free.
        stage.replica(1, stage.create("other", List.of(1)));
        stage.cut(1, 2);
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2));
        client.write(1, partition, 3, (short) 1);

        node.kill();
        byte[] checkpoint = node.machine().disk(1).readAll(first.resolve("replication-offset-checkpoint"));
        node.start();

        HostedPartition replica = stage.replica(1, partition);
        assertThat(new String(checkpoint, StandardCharsets.UTF_8)).contains(TOPIC + " 0 5");
        assertThat(replica.log().directory().getParent()).isNotEqualTo(first);
        assertThat(replica.logEndOffset()).isEqualTo(3);
        assertThat(replica.highWatermark()).isZero();
    }

    /**
     * A leader copies a segment after a deletion of records, and crashes before its successor has learned of the deletion. A
     * new follower gets the log start offset of the successor, and leader epochs from that segment, which start later.
     */
    static void remoteEpochsAfterLostDeletion(World world) throws IOException {
        Stage stage = new Stage(world, 1, Stage.TIERING);
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2), Stage.TIERED);
        ScriptedClient client = new ScriptedClient(stage);
        client.write(1, partition, 40);
        stage.await(
                "a segment is only remote",
                () -> stage.replica(2, partition).log().localStartOffset() > 3);
        world.runFor(World.SECOND);
        stage.fabric.withhold(1, 2, ApiKey.FETCH);
        client.deleteRecords(partition, 3);
        stage.admin.configure(TOPIC, "local.retention.ms", "1");
        stage.await(
                "the last segment is only remote",
                () -> stage.replica(1, partition).log().localStartOffset() == 40);
        stage.cluster.broker(1).kill();
        stage.awaitLeader(2, partition);
        stage.await(
                "the successor has no local records",
                () -> stage.replica(2, partition).log().localStartOffset() == 40);

        stage.admin.reassign(TOPIC, 0, List.of(2, 3));
        stage.awaitIsr(partition, 2, 3);

        HostedPartition follower = stage.replica(3, partition);
        assertThat(follower.logStartOffset()).isZero();
        assertThat(Collections.min(follower.log().epochStarts().values())).isEqualTo(3);
        stage.oracle.tiers().checkReads();
    }

    private static void awaitEqualLogs(Stage stage, PartitionModel partition) throws IOException {
        stage.await(
                "all replicas have the committed records",
                () -> partition.decided.replicas().stream()
                        .allMatch(broker ->
                                stage.replica(broker, partition).highWatermark() == partition.committedCount()));
        new EndChecks(stage.cluster, stage.oracle).check();
    }
}
