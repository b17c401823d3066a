package io.tidemark.broker.simulation.transaction;

import static io.tidemark.broker.simulation.client.Stage.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.client.ScriptedClient;
import io.tidemark.broker.simulation.client.Stage;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.transaction.TransactionalRequests.Owner;
import io.tidemark.broker.simulation.transaction.TransactionalRequests.Part;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** The scripts of the scenarios about transactions. */
public final class TransactionScripts {
    private static final int COORDINATOR = 3;
    private static final TransactionalRequests REQUESTS = new TransactionalRequests("scripted", true);
    private static final Map<String, String> ONE_COORDINATOR =
            Map.of("transaction.state.log.num.partitions", "1", "transaction.state.log.min.isr", "1");
    private static final Map<String, String> VERSION_ONE = Map.of(
            "cluster.features",
            "transaction.version=1",
            "offsets.topic.num.partitions",
            "1",
            "transaction.state.log.num.partitions",
            "1");

    private TransactionScripts() {}

    /** Transactions with offsets are aborted before the offsets topic exists, and before its leader knows of it. */
    public static void abortBeforeOffsetsTopic(World world) {
        Stage stage = new Stage(world, 1, VERSION_ONE);
        AbortingClient client = abortingClient(stage);
        client.abortOffsets();
        stage.await("the first abort is complete", client::isAtRest);
        stage.withholdMetadata(2);
        stage.create("__consumer_offsets", List.of(2));
        world.runFor(100 * World.MS);
        client.abortOffsets();
        world.runFor(500 * World.MS);
        stage.fabric.heal();
        stage.await("the second abort is complete", client::isAtRest);
    }

    /** Two transactions without records are aborted in the same producer epoch, so that their markers are equal. */
    public static void equalAborts(World world) {
        Stage stage = new Stage(world, 1, VERSION_ONE);
        stage.create(TOPIC, List.of(2, 3));
        AbortingClient client = abortingClient(stage);
        for (int i = 0; i < 2; i++) {
            client.abortPartition();
            stage.await("the abort is complete", client::isAtRest);
        }
    }

    /** Returns a client whose coordinator is broker 1. */
    private static AbortingClient abortingClient(Stage stage) {
        stage.create(TransactionOptions.STATE_TOPIC, List.of(1, 3));
        AbortingClient client = new AbortingClient(stage.world, stage.oracle, stage.cluster, TOPIC);
        client.start();
        stage.await("the client has a producer id", client::isAtRest);
        return client;
    }

    /** A fenced producer repeats a batch. A replaced leader lacks the marker, and acknowledges the duplicate. */
    public static void fencedDuplicate(World world) {
        Stage stage = new Stage(world, 1, ONE_COORDINATOR);
        stage.create(TransactionOptions.STATE_TOPIC, List.of(COORDINATOR));
        PartitionModel partition = stage.create(TOPIC, List.of(1, 2, 3));
        TransactionOracle transactions = new TransactionOracle(world, stage.oracle, TOPIC, true);
        stage.oracle.checkAlso(transactions);
        TransactionalId id = new TransactionalId(world, 1, 0, (of, instance) -> {
            throw new IllegalStateException("The script starts all instances");
        });
        id.end();
        SimulatedMachine machine = stage.cluster.newClientMachine();
        stage.fabric.withhold(1, machine.id(), ApiKey.PRODUCE);
        instance(stage, transactions, id, machine).start();
        stage.await("a batch is committed", () -> partition.committedCount() > 0);
        stage.fabric.heal();
        stage.isolate(1);
        stage.cut(machine.id(), 2, 3);
        stage.awaitLeader(2, partition);
        TransactionalClient rival = instance(stage, transactions, id, stage.cluster.newClientMachine());
        rival.end();
        rival.start();
        stage.await("the rival has a later epoch", rival::isAtRest);
        assertThat(stage.oracle.acknowledgedCount()).isZero();

        stage.await("the duplicate is acknowledged", () -> stage.oracle.acknowledgedCount() > 0);

        assertThat(stage.replica(1, partition).highWatermark())
                .as("the high watermark of the log without the marker")
                .isLessThan(partition.committedCount());
    }

    /** Returns an instance that uses version 2, and neither abandons a transaction nor lets it time out. */
    private static TransactionalClient instance(
            Stage stage, TransactionOracle transactions, TransactionalId id, SimulatedMachine machine) {
        TransactionOptions options = LongStream.iterate(1, seed -> seed + 1)
                .filter(TransactionOptions::isDrawn)
                .mapToObj(TransactionOptions::draw)
                .filter(one -> one.hasImplicitPartitions() && one.abandonedPercent == 0 && one.timeoutMs > 5_000)
                .findFirst()
                .orElseThrow();
        return new TransactionalClient(
                stage.world, stage.oracle, transactions, machine, Stage.BROKERS, id, options, TOPIC);
    }

    /**
     * A broker verifies one partition of a request, and meanwhile becomes the leader of another. It must refuse the second
     * batch, which no marker would end.
     */
    public static void electionDuringVerification(World world) {
        Stage stage = new Stage(world, 1, ONE_COORDINATOR);
        ScriptedClient client = new ScriptedClient(stage);
        Owner owner = initialize(stage, client);
        PartitionModel led = stage.create(TOPIC, List.of(1));
        PartitionModel followed = stage.create("followed", List.of(2, 1));
        stage.awaitLeader(1, led);
        stage.replica(1, followed);
        ProduceRequest request = produce(stage, owner, led);
        request.topicData().addAll(produce(stage, owner, followed).topicData());
        stage.cut(1, COORDINATOR);
        CompletableFuture<ApiMessage> answer = client.begin(1, request, REQUESTS.produceVersion());
        world.runFor(50 * World.MS);

        stage.cluster.broker(2).shutdown(() -> {});
        stage.awaitLeader(1, followed);
        assertThat(answer).isNotDone();
        stage.fabric.heal();

        assertThat(ScriptedClient.errors(client.await(answer, ProduceResponse.class)))
                .containsExactly(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(stage.replica(1, followed).logEndOffset()).isZero();
    }

    /** A new follower gets the abort marker of a remote transaction while the oracle reads the records before it. */
    public static void abortDuringRemoteReads(World world) throws IOException {
        Map<String, String> configs = new TreeMap<>(Stage.TIERING);
        configs.putAll(ONE_COORDINATOR);
        Stage stage = new Stage(world, 1, configs);
        ScriptedClient client = new ScriptedClient(stage);
        Owner owner = initialize(stage, client);
        Map<String, String> keptLocally = new TreeMap<>(Stage.TIERED);
        String localBytes = keptLocally.remove("local.retention.bytes");
        PartitionModel partition = stage.create(TOPIC, List.of(1), keptLocally);
        client.write(1, partition, 100);
        // The transaction is the second batch of a segment, so that the read of the first one also returns it.
        HostedPartition leader = stage.replica(1, partition);
        int segments = leader.log().segmentCount();
        stage.await("a new segment has begun", () -> {
            client.write(1, partition, 1);
            return leader.log().segmentCount() > segments;
        });
        long firstOffset = leader.logEndOffset();
        client.await(
                client.begin(1, produce(stage, owner, partition), REQUESTS.produceVersion()), ProduceResponse.class);
        client.write(1, partition, 25);
        client.await(
                client.begin(COORDINATOR, REQUESTS.end(owner, false), REQUESTS.endVersion()), EndTxnResponse.class);
        stage.admin.configure(TOPIC, "local.retention.bytes", localBytes);
        stage.await("the transaction is only remote", () -> leader.log().localStartOffset() > firstOffset);
        stage.fabric.slow(1, 2, 10 * World.MS);
        stage.admin.reassign(TOPIC, 0, List.of(2, 1));
        HostedPartition follower = stage.replica(2, partition);
        stage.await(
                "the follower continues after the remote segments",
                () -> follower.log().localStartOffset() > firstOffset);
        assertThat(follower.lastStableOffset()).isEqualTo(firstOffset);
        assertThat(partition.decided.replicas()).as("the order of the reads").containsExactly(2, 1);

        stage.oracle.tiers().checkReads();

        assertThat(follower.lastStableOffset()).isGreaterThan(firstOffset);
    }

    private static Owner initialize(Stage stage, ScriptedClient client) {
        stage.create(TransactionOptions.STATE_TOPIC, List.of(COORDINATOR));
        InitProducerIdResponse given = client.callUntil(
                COORDINATOR,
                REQUESTS.initialize(60_000, Owner.NOBODY),
                InitProducerIdResponse.class,
                response -> response.errorCode() == 0);
        return new Owner(given.producerId(), given.producerEpoch());
    }

    private static ProduceRequest produce(Stage stage, Owner owner, PartitionModel partition) {
        return REQUESTS.produce(
                stage.world,
                owner,
                partition.name.topic(),
                stage.topicId(partition),
                List.of(new Part(0, 0, List.of("transactional"))),
                stage.cluster.broker(1).machine().clock().wallTimeMs());
    }
}
