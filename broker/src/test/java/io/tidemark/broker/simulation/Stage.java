package io.tidemark.broker.simulation;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.simulation.client.SimulatedAdmin;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.world.ClusterOptions;
import io.tidemark.broker.simulation.world.FixtureProfile;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.NetworkFabric;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The cluster of a {@link Scenario}: three brokers with the defaults of the fixture, which the oracle watches. */
final class Stage implements SimulatedNode.Listener {
    static final int BROKERS = 3;
    private static final long PATIENCE_US = 30 * World.SECOND;

    final World world;
    final NetworkFabric fabric;
    final ClusterOracle oracle;
    final SimulatedCluster cluster;
    final SimulatedAdmin admin;

    /** Starts the nodes. */
    Stage(World world, int controllers, Map<String, String> overrides) {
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
    PartitionModel create(String topic, List<Integer> replicas) {
        await("the brokers are ready", () -> cluster.brokers().stream()
                .allMatch(broker -> oracle.decided().cluster().isActive(broker.id())));
        admin.create(topic, replicas);
        await(topic + " exists", () -> oracle.decided().topics().topic(topic) != null);
        return oracle.existingPartitions().stream()
                .filter(model -> model.name.topic().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    /** Keeps new metadata from a broker until the network is healed. Its other requests are still answered. */
    void withholdMetadata(int broker) {
        cluster.controllers().forEach(controller -> fabric.withhold(controller.id(), broker, ApiKey.FETCH));
    }

    void await(String what, BooleanSupplier condition) {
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
