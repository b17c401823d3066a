package io.tidemark.broker.simulation.world;

import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.BrokerConfig.UnknownNames;
import io.tidemark.broker.quorum.QuorumInsight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The simulated cluster of a run: its nodes, and the machines of its clients. */
public final class SimulatedCluster {
    /** The most that a clock is ahead or behind, in milliseconds. */
    public static final int MOST_SKEW_MS = 60_000;

    static final int FIRST_CONTROLLER = 11;
    static final int FIRST_SPARE = 21;
    public static final int FIRST_CLIENT = 101;
    public static final int PORT = 9092;
    public static final int CONTROLLER_PORT = 9093;
    public static final String CLUSTER_ID = "c2ltdWxhdGVkLWNsdXN0ZQ";

    private final World world;
    private final NetworkFabric fabric;
    private final ClusterOptions options;
    private final long seed;
    private final List<SimulatedNode> brokers = new ArrayList<>();
    private final List<SimulatedNode> controllers = new ArrayList<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<SimulatedMachine> clientMachines = new ArrayList<>();

    public SimulatedCluster(
            World world, NetworkFabric fabric, ClusterOptions options, long seed, SimulatedNode.Listener listener) {
        this.world = world;
        this.fabric = fabric;
        this.options = options;
        this.seed = seed;
        for (int i = 0; i < options.controllers() && !options.isCombined(); i++) {
            controllers.add(node(FIRST_CONTROLLER + i, "controller", listener));
        }
        for (int i = 1; i <= options.brokers(); i++) {
            boolean isBoth = options.isCombined() && i <= options.controllers();
            SimulatedNode broker = node(i, isBoth ? "broker,controller" : "broker", listener);
            brokers.add(broker);
            if (isBoth) {
                controllers.add(broker);
            }
        }
        for (int i = 0; i < options.spareControllers(); i++) {
            controllers.add(node(FIRST_SPARE + i, "controller", listener));
        }
        nodes.addAll(controllers);
        brokers.stream().filter(broker -> !nodes.contains(broker)).forEach(nodes::add);
    }

    private SimulatedNode node(int id, String roles, SimulatedNode.Listener listener) {
        List<String> listeners = new ArrayList<>();
        if (roles.contains("broker")) {
            listeners.add("PLAINTEXT://" + NetworkFabric.hostOf(id) + ":" + PORT);
        }
        if (roles.contains("controller")) {
            listeners.add("CONTROLLER://" + NetworkFabric.hostOf(id) + ":" + CONTROLLER_PORT);
        }
        Map<String, String> properties = new TreeMap<>(common());
        properties.put("node.id", Integer.toString(id));
        properties.put("process.roles", roles);
        properties.put("listeners", String.join(",", listeners));
        String folder = "/node-" + id;
        boolean hasSeveral = world.has(Feature.DIRECTORIES) && roles.contains("broker");
        properties.put("log.dirs", hasSeveral ? folder + "," + folder + "b," + folder + "c" : folder);
        if (options.hasMetadataSnapshots()) {
            properties.put("metadata.log.max.record.bytes.between.snapshots", "3000");
            properties.put("internal.metadata.log.segment.bytes", "4000");
            properties.put("metadata.max.retention.bytes", "12000");
            properties.put("internal.metadata.delete.delay.millis", "500");
        }
        properties.putAll(options.properties());
        if (id >= FIRST_SPARE) {
            properties.remove("controller.quorum.voters");
            properties.put(
                    "controller.quorum.bootstrap.servers",
                    options.voterIds().stream()
                            .map(voter -> NetworkFabric.hostOf(voter) + ":" + CONTROLLER_PORT)
                            .collect(Collectors.joining(",")));
            properties.put("controller.quorum.auto.join.enable", Boolean.toString(options.joinsAutomatically()));
        }
        BrokerConfig config = BrokerConfig.of(properties, UnknownNames.REJECT);
        return new SimulatedNode(world, fabric, machine(id), config, listener);
    }

    /** Returns the properties of all nodes, with short timeouts: with Kafka's, a run waits 30 s for a failed node. */
    private Map<String, String> common() {
        String voters = options.voterIds().stream()
                .map(id -> id + "@" + NetworkFabric.hostOf(id) + ":" + CONTROLLER_PORT)
                .collect(Collectors.joining(","));
        return Map.ofEntries(
                Map.entry("cluster.id", CLUSTER_ID),
                Map.entry("controller.listener.names", "CONTROLLER"),
                Map.entry("controller.quorum.voters", voters),
                Map.entry("broker.session.timeout.ms", "3000"),
                Map.entry("broker.heartbeat.interval.ms", "600"),
                // Without this, most events would come from the two NoOpRecords per second.
                Map.entry("metadata.max.idle.interval.ms", "0"),
                Map.entry("replica.lag.time.max.ms", "2000"),
                Map.entry("replica.fetch.wait.max.ms", "400"),
                Map.entry("replica.fetch.backoff.ms", "100"),
                Map.entry("replica.socket.timeout.ms", "3000"),
                Map.entry("replica.high.watermark.checkpoint.interval.ms", "3000"),
                Map.entry("log.flush.offset.checkpoint.interval.ms", "2000"),
                Map.entry("log.segment.delete.delay.ms", "500"),
                Map.entry("log.index.size.max.bytes", "960"),
                Map.entry("log.index.interval.bytes", "256"),
                Map.entry("log.cleaner.enable", Boolean.toString(world.has(Feature.COMPACTION))),
                Map.entry("socket.connection.setup.timeout.ms", "1000"),
                Map.entry("auto.create.topics.enable", "false"),
                Map.entry("auto.leader.rebalance.enable", "false"));
    }

    private SimulatedMachine machine(int id) {
        long offsetMs = options.hasWrongClocks() ? world.between(-MOST_SKEW_MS, MOST_SKEW_MS) : 0;
        double rate = options.hasWrongClocks() ? 1 + world.between(-20, 20) / 1_000.0 : 1;
        return new SimulatedMachine(world, fabric, id, seed * 31 + id, new SimulatedClock(world, offsetMs, rate));
    }

    public SimulatedMachine newClientMachine() {
        SimulatedMachine machine = machine(FIRST_CLIENT + clientMachines.size());
        clientMachines.add(machine);
        return machine;
    }

    public List<SimulatedNode> brokers() {
        return brokers;
    }

    public List<SimulatedNode> controllers() {
        return controllers;
    }

    /** Returns the controller that leads the quorum in the highest epoch; null while none does. */
    @Nullable
    public SimulatedNode activeController() {
        SimulatedNode active = null;
        int highest = -1;
        for (SimulatedNode node : controllers) {
            QuorumInsight voter = node.quorum();
            if (voter != null && voter.isLeader() && voter.leaderEpoch() > highest) {
                active = node;
                highest = voter.leaderEpoch();
            }
        }
        return active;
    }

    /** Returns all nodes, the controllers first. */
    public List<SimulatedNode> nodes() {
        return nodes;
    }

    /** Names a node that is down or shuts down; empty if there is none. */
    public String missing() {
        for (SimulatedNode node : nodes) {
            if (!node.isUp() || node.isStopping()) {
                return "node " + node.id() + " is down";
            }
        }
        return "";
    }

    public List<SimulatedMachine> clientMachines() {
        return clientMachines;
    }

    public SimulatedNode broker(int id) {
        return brokers.get(id - 1);
    }
}
