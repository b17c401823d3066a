package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.client.SimulatedProducer;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.transaction.AbortingClient;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Scripted runs for orders of events that random faults hardly ever produce. The same oracles check them. */
public enum Scenario {
    /** A follower leaves the ISR for the ELR, while its leader does not know that min.insync.replicas was raised. */
    UNSEEN_MIN_ISR {
        @Override
        void play(World world) {
            Stage stage = new Stage(
                    world,
                    1,
                    Map.of(
                            "controller.quorum.fetch.timeout.ms",
                            "20000",
                            "controller.quorum.request.timeout.ms",
                            "20000"));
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
    },

    /** All voters lose power right after their first election. */
    NEW_QUORUM_LOSES_POWER {
        @Override
        void play(World world) {
            Stage stage = new Stage(world, 5, Map.of());
            stage.await("the quorum has a leader", () -> stage.cluster.activeController() != null);
            stage.cluster
                    .controllers()
                    .forEach(voter -> voter.losePower(world.random().nextLong()));
            stage.cluster.controllers().forEach(SimulatedNode::start);
            stage.create(TOPIC, List.of(1, 2, 3));
        }
    },

    /** Transactions with offsets are aborted before the offsets topic exists, and before its leader knows of it. */
    ABORT_BEFORE_OFFSETS_TOPIC {
        @Override
        void play(World world) {
            Stage stage = new Stage(world, 1, TRANSACTIONS);
            AbortingClient client = client(stage);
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
    },

    /** Two transactions without records are aborted in the same producer epoch, so that their markers are equal. */
    EQUAL_ABORTS {
        @Override
        void play(World world) {
            Stage stage = new Stage(world, 1, TRANSACTIONS);
            stage.create(TOPIC, List.of(2, 3));
            AbortingClient client = client(stage);
            for (int i = 0; i < 2; i++) {
                client.abortPartition();
                stage.await("the abort is complete", client::isAtRest);
            }
        }
    };

    private static final String TOPIC = "topic-0";
    private static final Map<String, String> TRANSACTIONS = Map.of(
            "cluster.features",
            "transaction.version=1",
            "offsets.topic.num.partitions",
            "1",
            "transaction.state.log.num.partitions",
            "1");

    abstract void play(World world);

    /** Returns a client whose coordinator is broker 1. */
    private static AbortingClient client(Stage stage) {
        stage.create("__transaction_state", List.of(1, 3));
        AbortingClient client = new AbortingClient(stage.world, stage.oracle, stage.cluster, TOPIC);
        client.start();
        stage.await("the client has a producer id", client::isAtRest);
        return client;
    }

    /** Runs the scenario. Returns the report if it fails, else an empty text. */
    public String failure() {
        World world = new World(0, Set.of());
        try {
            play(world);
            return "";
        } catch (Throwable e) {
            return new FailureReport(world, e).ofScenario(this);
        }
    }
}
