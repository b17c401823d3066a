package io.tidemark.broker.simulation;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.simulation.client.PipelinedProducer;
import io.tidemark.broker.simulation.client.QuorumAdmin;
import io.tidemark.broker.simulation.client.SimulatedAdmin;
import io.tidemark.broker.simulation.client.SimulatedConsumer;
import io.tidemark.broker.simulation.client.SimulatedProducer;
import io.tidemark.broker.simulation.client.StorageAdmin;
import io.tidemark.broker.simulation.group.GroupOptions;
import io.tidemark.broker.simulation.group.GroupWorkload;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.oracle.EndChecks;
import io.tidemark.broker.simulation.oracle.PartitionModel;
import io.tidemark.broker.simulation.transaction.TransactionOptions;
import io.tidemark.broker.simulation.transaction.TransactionWorkload;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.ClusterOptions;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.FixtureProfile;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.NetworkFabric;
import io.tidemark.broker.simulation.world.Shortcut;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One simulated run of a cluster. Clients work while {@link FaultInjector} injects faults; then all faults are healed,
 * and the cluster has to recover in time. A run has some {@link Feature}s. Some seeds run with the
 * {@linkplain FixtureProfile defaults of the fixture}. With every second one of them, and with even seeds beyond 500 or
 * -500, a log gets its files with its first record, as the logs of large topics do in the fixture.
 */
public final class ClusterSimulation implements SimulatedNode.Listener {
    static final String PASSING_TOPIC = "passing";
    private static final int PIPELINED = 9;

    /**
     * Logs get their files at once with the even seeds up to this one. Tests and {@code mutations.md}
     * name such seeds, and would need others if their runs changed.
     */
    private static final long LAST_PINNED_SEED = 500;

    private static final long APART = 0x7469_6465L;
    private static final long BOOT_US = 10 * World.SECOND;
    private static final long FIXTURE_ELECTION_TIMEOUT_US = 500 * World.MS;
    private static final long HEAL_US = 60 * World.SECOND;
    private static final long STEP_US = 100 * World.MS;

    private final RunName name;
    private final long seed;
    private final FeatureConfigs featureConfigs;
    private final @Nullable StorageAdmin storageAdmin;
    private final World world;
    private final NetworkFabric fabric;
    private final SimulationOptions options;
    private final ClusterOracle oracle;
    private final SimulatedCluster cluster;
    private final List<SimulatedProducer> producers = new ArrayList<>();
    private final List<SimulatedConsumer> consumers = new ArrayList<>();
    private final @Nullable TransactionWorkload transactions;
    private final @Nullable GroupWorkload groups;
    private final SimulatedAdmin admin;
    private final @Nullable PipelinedProducer pipelined;
    private final @Nullable QuorumAdmin quorumAdmin;
    private final FaultInjector faultInjector;

    /**
     * The result of a run.
     *
     * @param seed the seed of the run
     * @param isSound whether every invariant held
     * @param report a summary of one line, or the whole report of a failure
     * @param traceHash a hash of all events; it is equal for two runs only if they are equal
     * @param events the number of events
     * @param faults the number of drawn faults
     * @param acknowledgements the number of records whose producers were told that they are written
     * @param virtualMs the virtual duration in milliseconds
     * @param shortcuts those that the run has taken
     * @param coverage the effects of features that the run has had
     * @param hasLost whether a partition has lost committed records, in a case in which that is allowed
     * @param extents for each family of checks that applies to the run, how much it has checked to the end
     */
    public record Outcome(
            long seed,
            boolean isSound,
            String report,
            long traceHash,
            long events,
            int faults,
            long acknowledgements,
            long virtualMs,
            Set<Shortcut> shortcuts,
            Set<Coverage> coverage,
            boolean hasLost,
            Map<CheckFamily, CheckFamily.Extent> extents) {}

    /** Creates the run of a seed, with the features that it draws. */
    public ClusterSimulation(long seed) {
        this(RunName.drawnBy(seed), Map.of());
    }

    /** @param name the text of a {@link RunName}; the run has only the features that it names */
    public ClusterSimulation(String name) {
        this(RunName.parse(name), Map.of());
    }

    /** @param overrides configs of all nodes that replace those of the seed */
    ClusterSimulation(RunName name, Map<String, String> overrides) {
        this.name = name;
        seed = name.seed();
        world = new World(seed, name.features());
        options = SimulationOptions.draw(
                world.random(),
                new SplittableRandom(seed ^ APART),
                TransactionOptions.isDrawn(seed) ? TransactionOptions.draw(seed) : null,
                GroupOptions.isDrawn(seed) ? GroupOptions.draw(seed) : null);
        featureConfigs = new FeatureConfigs(name, options);
        fabric = new NetworkFabric(world);
        ClusterOptions ofCluster = options.cluster(nodeConfigs(overrides));
        oracle = new ClusterOracle(world, fabric.monitor(), ofCluster.voterIds());
        cluster = new SimulatedCluster(world, fabric, ofCluster, seed, this);
        oracle.watch(cluster.nodes());
        admin = new SimulatedAdmin(world, oracle, cluster.newClientMachine(), options.brokers);
        for (int i = 0; i < options.producers; i++) {
            boolean isOfPassing = i == 2 && options.weight(FaultInjector.Kind.TOPIC) > 0;
            producers.add(new SimulatedProducer(
                    world,
                    oracle,
                    cluster.newClientMachine(),
                    options.brokers,
                    i + 1,
                    isOfPassing ? PASSING_TOPIC : topicName(i % options.topics),
                    isOfPassing ? 1 : options.partitions));
        }
        for (int i = 0; i < options.consumers; i++) {
            consumers.add(new SimulatedConsumer(
                    world,
                    oracle,
                    cluster.newClientMachine(),
                    options.brokers,
                    i + 1,
                    topicName(i % options.topics),
                    null));
        }
        transactions = options.transactions == null
                ? null
                : new TransactionWorkload(world, oracle, cluster, options.brokers, options.transactions, topicName(0));
        groups = options.groups == null
                ? null
                : new GroupWorkload(
                        world,
                        oracle,
                        cluster,
                        options.brokers,
                        options.groups,
                        IntStream.range(0, options.topics)
                                .mapToObj(ClusterSimulation::topicName)
                                .toList(),
                        admin);
        pipelined = options.pipelined
                ? new PipelinedProducer(
                        world,
                        oracle,
                        cluster.newClientMachine(),
                        options.brokers,
                        PIPELINED,
                        topicName(0),
                        options.partitions)
                : null;
        quorumAdmin = options.hasVoterChanges()
                ? new QuorumAdmin(world, oracle, cluster.newClientMachine(), options.brokers)
                : null;
        boolean deletes = world.has(Feature.DELETION) && !options.hasShareGroup();
        storageAdmin =
                deletes || world.has(Feature.DIRECTORIES) ? new StorageAdmin(world, oracle, cluster, deletes) : null;
        faultInjector = new FaultInjector(
                world, fabric, cluster, options, admin, quorumAdmin == null ? controller -> {} : quorumAdmin::change);
    }

    private Map<String, String> nodeConfigs(Map<String, String> overrides) {
        Map<String, String> configs = new TreeMap<>(featureConfigs.ofNodes);
        boolean isOfFixture = FixtureProfile.isDrawn(seed);
        configs.putAll(isOfFixture ? FixtureProfile.configs() : FixtureProfile.WITHOUT_DEPARTURES);
        // The disks are in memory, and a run has hundreds of segments. Only scenarios have index files of full size.
        configs.remove("log.index.size.max.bytes");
        if (isOfFixture ? Math.abs(seed) % 4 == 1 : Math.abs(seed) > LAST_PINNED_SEED) {
            configs.put(BrokerConfigs.LOG_EAGER_FILES_MAX_PARTITIONS, "0");
        }
        configs.putAll(overrides);
        return configs;
    }

    static String topicName(int number) {
        return "topic-" + number;
    }

    static Map<String, String> topicConfigs(SimulationOptions options) {
        Map<String, String> configs = new TreeMap<>();
        configs.put("min.insync.replicas", Integer.toString(options.minInsyncReplicas));
        configs.put("unclean.leader.election.enable", Boolean.toString(options.uncleanElections));
        if (options.smallSegments) {
            configs.put("internal.segment.bytes", "2000");
        }
        return configs;
    }

    /** Runs the simulation. Never throws, as a violated invariant is part of the outcome. */
    public Outcome run() {
        try {
            boot();
            injectFaults();
            heal();
            return outcome(
                    true,
                    "seed " + name + ": " + oracle.summary()
                            + (transactions == null ? "" : ", " + transactions.summary())
                            + (groups == null ? "" : ", " + groups.summary()));
        } catch (Throwable e) {
            return outcome(false, new FailureReport(world, e).ofSeed(name, options, featureConfigs));
        }
    }

    private Outcome outcome(boolean isSound, String report) {
        Map<CheckFamily, CheckFamily.Extent> extents = new EnumMap<>(CheckFamily.class);
        oracle.count(extents);
        if (transactions != null) {
            transactions.count(extents);
        }
        if (groups != null) {
            groups.count(extents);
        }
        return new Outcome(
                seed,
                isSound,
                report,
                world.trace().hash(),
                world.eventCount(),
                faultInjector.count(),
                oracle.acknowledgedCount(),
                world.nowUs() / World.MS,
                world.trace().shortcuts(),
                world.trace().coverage(),
                oracle.existingPartitions().stream().anyMatch(PartitionModel::hasLost),
                extents);
    }

    private void boot() {
        for (SimulatedNode node : cluster.nodes()) {
            world.after(world.between(0, 500) * World.MS, node.id(), "start", node::start);
        }
        if (FixtureProfile.isDrawn(seed)) {
            consumers.forEach(SimulatedConsumer::interruptFetches);
            world.after(FIXTURE_ELECTION_TIMEOUT_US, 0, "election timeout", () -> {
                if (options.controllers > 1 && cluster.activeController() != null) {
                    world.trace().onShortcut(Shortcut.EARLY_ELECTION);
                }
            });
        }
        admin.start();
        Map<String, String> configs = topicConfigs(options);
        configs.putAll(featureConfigs.ofTopics);
        for (int i = 0; i < options.topics; i++) {
            admin.create(topicName(i), options.partitions, options.replicationFactor, configs);
        }
        if (quorumAdmin != null) {
            quorumAdmin.start();
        }
        producers.forEach(SimulatedProducer::start);
        if (pipelined != null) {
            pipelined.start();
        }
        consumers.forEach(SimulatedConsumer::start);
        if (transactions != null) {
            transactions.start();
        }
        if (groups != null) {
            groups.start();
        }
        long limitUs = world.nowUs() + BOOT_US;
        while (oracle.acknowledgedCount() == 0
                && world.nowUs() < limitUs
                && oracle.existingPartitions().isEmpty()) {
            world.runFor(STEP_US);
        }
        if (oracle.existingPartitions().isEmpty()) {
            throw new InvariantViolation(
                    "[progress] No topic could be created within " + BOOT_US / World.SECOND + " s");
        }
    }

    private void injectFaults() {
        faultInjector.begin();
        if (storageAdmin != null) {
            storageAdmin.start();
        }
        world.remoteStore().faulty(true);
        world.runFor(options.faultPhaseMs * World.MS);
    }

    private void heal() throws IOException {
        faultInjector.heal();
        if (storageAdmin != null) {
            storageAdmin.end();
        }
        world.remoteStore().faulty(false);
        producers.forEach(SimulatedProducer::end);
        if (transactions != null) {
            transactions.end();
        }
        if (groups != null) {
            groups.end();
        }
        if (pipelined != null) {
            pipelined.end();
        }
        // A transaction may start by one node's clock and time out by that of another one, which may be behind.
        long patienceUs = HEAL_US + (options.clockSkew ? 2 * SimulatedCluster.MOST_SKEW_MS * World.MS : 0);
        long limitUs = world.nowUs() + patienceUs;
        String missing = missing();
        while (!missing.isEmpty()) {
            if (world.nowUs() > limitUs) {
                throw new InvariantViolation(
                        "[progress] Not recovered " + patienceUs / World.SECOND + " s after healing: " + missing);
            }
            if (transactions != null && world.nowUs() > limitUs - HEAL_US / 2) {
                transactions.hurry();
            }
            world.runFor(STEP_US);
            operate();
            missing = missing();
        }
        new EndChecks(cluster, oracle).check();
        if (transactions != null) {
            transactions.checkEnd();
        }
        oracle.tiers().checkReads();
    }

    /**
     * Repairs what Kafka leaves to an operator. A partition without a leader and an ISR gets an unclean election if its ELR has only
     * removed replicas, or is empty while no last known leader is left. A reassignment that both adds and removes a replica is cancelled.
     * {@code min.insync.replicas} is lowered if it exceeds the number of replicas, which stops all writes before Kafka 3.7.
     * A follower that has stopped fetching is removed.
     */
    private void operate() {
        for (PartitionModel model : oracle.existingPartitions()) {
            PartitionRegistration decided = model.decided;
            if (decided != null && !Collections.disjoint(decided.addingReplicas(), decided.removingReplicas())) {
                admin.reassign(model.name.topic(), model.name.partition(), null);
            }
            if (decided != null
                    && !decided.hasLeader()
                    && decided.isr().isEmpty()
                    && (decided.elr().isEmpty()
                            ? decided.lastKnownElr().isEmpty()
                            : Collections.disjoint(decided.elr(), decided.replicas()))) {
                model.isUncleanElectionAsked = true;
                admin.electUncleanly(model.name.topic(), model.name.partition());
            }
            List<Integer> givenUp = oracle.givenUp(model);
            if (!givenUp.isEmpty()) {
                admin.reassign(
                        model.name.topic(),
                        model.name.partition(),
                        decided.replicas().stream()
                                .filter(id -> !givenUp.contains(id))
                                .toList());
            }
            if (featureConfigs.isBefore("3.7") && decided != null && hasTooFewReplicas(model)) {
                admin.configure(
                        model.name.topic(),
                        "min.insync.replicas",
                        Integer.toString(decided.replicas().size()));
            }
        }
    }

    private boolean hasTooFewReplicas(PartitionModel model) {
        HostedPartition replica = oracle.replica(model.decided.leader(), model);
        return replica != null
                && replica.isLeader()
                && replica.leader().isUnderMinIsr()
                && replica.registration()
                        .isr()
                        .containsAll(replica.registration().replicas());
    }

    /** Returns what has not recovered yet, or an empty text. */
    private String missing() {
        if (!cluster.missing().isEmpty()) {
            return cluster.missing();
        }
        for (SimulatedProducer producer : producers) {
            if (!producer.isAtRest()) {
                return producer + " has a batch without an outcome";
            }
        }
        if (pipelined != null && !pipelined.isAtRest()) {
            return pipelined + " has batches without an outcome";
        }
        for (PartitionModel model : oracle.existingPartitions()) {
            String missing = missing(model);
            if (!missing.isEmpty()) {
                return model + ": " + missing;
            }
        }
        String missing = transactions != null ? transactions.missing() : groups != null ? groups.missing() : "";
        return missing.isEmpty() ? EndChecks.metadataDifference(cluster, oracle) : missing;
    }

    private List<String> ends(PartitionModel model, PartitionRegistration decided) {
        List<String> ends = new ArrayList<>();
        for (int broker : decided.replicas()) {
            HostedPartition replica = oracle.replica(broker, model);
            ends.add("broker " + broker + " "
                    + (replica == null
                            ? "has no replica"
                            : "ends at " + replica.logEndOffset() + " with epochs "
                                    + replica.log().epochStarts()));
        }
        return ends;
    }

    private String missing(PartitionModel model) {
        PartitionRegistration decided = model.decided;
        if (decided == null || !decided.hasLeader()) {
            return "there is no leader: " + decided;
        }
        if (!decided.addingReplicas().isEmpty() || !decided.removingReplicas().isEmpty()) {
            return "its reassignment has not finished: " + decided;
        }
        if (decided.isr().size() < decided.replicas().size()) {
            return "not every replica is in sync: " + decided + "; " + ends(model, decided);
        }
        HostedPartition leader = oracle.replica(decided.leader(), model);
        if (leader == null || !leader.isLeader()) {
            return "broker " + decided.leader() + " does not lead it";
        }
        for (int broker : decided.replicas()) {
            HostedPartition replica = oracle.replica(broker, model);
            if (replica == null) {
                return "broker " + broker + " does not host it";
            }
            if (replica.logEndOffset() != leader.logEndOffset() || replica.highWatermark() != leader.logEndOffset()) {
                return "broker " + broker + " ends at " + replica.logEndOffset() + " with a high watermark of "
                        + replica.highWatermark() + ", and the leader ends at " + leader.logEndOffset();
            }
        }
        return oracle.directories().missing(model);
    }

    @Override
    public void onFault(SimulatedNode node, Throwable cause) {
        oracle.onFault(node, cause);
        faultInjector.onFault(node);
        onKill(node);
    }

    @Override
    public void onPowerLoss(SimulatedNode node) {
        oracle.onPowerLoss(node);
        onKill(node);
    }

    @Override
    public void onKill(SimulatedNode node) {
        if (FixtureProfile.isDrawn(seed)) {
            new CrashNotices(world, cluster, oracle).onCrash(node);
        }
    }
}
