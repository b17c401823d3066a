package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.ClusterOptions;
import io.tidemark.broker.simulation.world.FixtureProfile;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.NetworkFabric;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The cluster of a scenario: three brokers with the defaults of the fixture, which the oracle watches. */
public final class Stage implements SimulatedNode.Listener {
    public static final int BROKERS = 3;
    public static final String TOPIC = "topic-0";

    /** The configs of nodes that can have tiered topics. */
    public static final Map<String, String> TIERING = Map.of(
            "remote.log.storage.system.enable", "true",
            "log.initial.task.delay.ms", "100",
            "log.retention.check.interval.ms", "100");

    /** The configs of a topic whose segments are soon only in remote storage. */
    public static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "internal.segment.bytes", "1200", "local.retention.bytes", "300");

    private static final long PATIENCE_US = 30 * World.SECOND;

    public final World world;
    public final NetworkFabric fabric;
    public final ClusterOracle oracle;
    public final SimulatedCluster cluster;
    public final SimulatedAdmin admin;

    /** Starts the nodes. */
    public Stage(World world, int controllers, Map<String, String> overrides) {
        Map<String, String> configs = FixtureProfile.configs();
        configs.putAll(overrides);
        ClusterOptions options = new ClusterOptions(BROKERS, controllers, 0, false, false, false, false, configs);
        this.world = world;
        fabric = new NetworkFabric(world);
        oracle = new ClusterOracle(world, fabric.monitor(), options.voterIds());
        cluster = new SimulatedCluster(world, fabric, options, 0, this);
        oracle.watch(cluster.nodes());
        admin = new SimulatedAdmin(world, oracle, cluster.newClientMachine(), BROKERS);
        cluster.nodes().forEach(SimulatedNode::start);
    }

    /** Creates a topic with one partition, when all brokers are ready. */
    public PartitionModel create(String topic, List<Integer> replicas) {
        return create(topic, replicas, Map.of());
    }

    public PartitionModel create(String topic, List<Integer> replicas, Map<String, String> configs) {
        await(
                "the brokers are ready",
                () -> cluster.brokers().stream()
                        .allMatch(broker -> oracle.decided().cluster().isActive(broker.id())));
        admin.create(topic, replicas, configs);
        await(topic + " exists", () -> oracle.decided().topics().topic(topic) != null);
        return oracle.existingPartitions().stream()
                .filter(model -> model.name.topic().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    public Uuid topicId(PartitionModel partition) {
        return oracle.decided().topics().topic(partition.name.topic()).id();
    }

    /** Returns the replica of a broker, as soon as it has one. */
    public HostedPartition replica(int broker, PartitionModel partition) {
        await("broker " + broker + " has " + partition, () -> oracle.replica(broker, partition) != null);
        return Objects.requireNonNull(oracle.replica(broker, partition));
    }

    public void awaitLeader(int broker, PartitionModel partition) {
        await("broker " + broker + " leads " + partition, () -> {
            HostedPartition replica = oracle.replica(broker, partition);
            return replica != null && replica.isLeader();
        });
    }

    public void awaitIsr(PartitionModel partition, Integer... members) {
        await(
                partition + " has the ISR " + List.of(members),
                () -> Set.copyOf(partition.decided.isr()).equals(Set.of(members)));
    }

    /** Shuts a broker down cleanly, and starts it again. */
    public void restart(int broker) {
        SimulatedNode node = cluster.broker(broker);
        int before = node.incarnation();
        node.shutdown(node::start);
        await("broker " + broker + " has restarted", () -> node.incarnation() > before);
    }

    /** Blocks both directions between a machine and some others, until the network is healed. */
    public void cut(int machine, int... others) {
        for (int other : others) {
            fabric.block(machine, other, true);
            fabric.block(other, machine, true);
        }
    }

    /** Cuts a broker from all other nodes. Clients still reach it. */
    public void isolate(int broker) {
        cluster.nodes().stream().filter(node -> node.id() != broker).forEach(node -> cut(broker, node.id()));
    }

    /** Keeps new metadata from a broker until the network is healed. Its other requests are still answered. */
    public void withholdMetadata(int broker) {
        cluster.controllers().forEach(controller -> fabric.withhold(controller.id(), broker, ApiKey.FETCH));
    }

    public void await(String what, BooleanSupplier condition) {
        long limitUs = world.nowUs() + PATIENCE_US;
        while (!condition.getAsBoolean()) {
            if (world.nowUs() > limitUs) {
                throw new InvariantViolation("[progress] Waited in vain until " + what);
            }
            world.runFor(World.MS);
        }
    }

    @Override
    public void onFault(SimulatedNode node, Throwable cause) {
        oracle.onFault(node, cause);
    }

    @Override
    public void onPowerLoss(SimulatedNode node) {
        oracle.onPowerLoss(node);
    }
}
