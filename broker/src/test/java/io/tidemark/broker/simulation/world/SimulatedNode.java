package io.tidemark.broker.simulation.world;

import io.tidemark.broker.Broker;
import io.tidemark.broker.BrokerConfig;
import io.tidemark.broker.NodeInsight;
import io.tidemark.broker.quorum.MetadataSource;
import io.tidemark.broker.quorum.QuorumInsight;
import io.tidemark.broker.raft.ElectionState;
import io.tidemark.broker.replication.HostedPartition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node that can be stopped, killed and started again. Each start begins a new incarnation on the same machine. */
public final class SimulatedNode {
    private final World world;
    private final NetworkFabric fabric;
    private final SimulatedMachine machine;
    private final BrokerConfig config;
    private final Listener listener;
    private @Nullable Broker broker;
    private boolean isPaused;
    private boolean isStopping;

    /** The log directories that had open logs when the node was killed, if no incarnation has opened its logs since. */
    private final Set<Path> needRecovery = new HashSet<>();

    private final List<Path> openLogs = new ArrayList<>();

    private int incarnation;

    /** Is notified when a node fails or is killed, or its machine loses power. */
    public interface Listener {
        /** Called when the node has stopped because of an error of its own. */
        void onFault(SimulatedNode node, Throwable cause);

        void onPowerLoss(SimulatedNode node);

        default void onKill(SimulatedNode node) {}
    }

    SimulatedNode(World world, NetworkFabric fabric, SimulatedMachine machine, BrokerConfig config, Listener listener) {
        this.world = world;
        this.fabric = fabric;
        this.machine = machine;
        this.config = config;
        this.listener = listener;
        makeFolder();
    }

    /** Creates the log directories durably, as an administrator would before the first start. */
    private void makeFolder() {
        try {
            for (Path folder : config.logDirs()) {
                machine.disk().createDirectories(folder);
                machine.disk().forceDirectory(folder.resolveSibling(""));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int id() {
        return machine.id();
    }

    public boolean isBroker() {
        return config.isBroker();
    }

    public boolean isController() {
        return config.isController();
    }

    /** Returns whether this is a controller that is no voter at the start, but can be added as one. */
    public boolean isSpare() {
        return id() >= SimulatedCluster.FIRST_SPARE && id() < SimulatedCluster.FIRST_CLIENT;
    }

    public List<Path> logDirs() {
        return config.logDirs();
    }

    public SimulatedMachine machine() {
        return machine;
    }

    /** Returns the running broker, or null while the node is down. */
    @Nullable
    public Broker broker() {
        return broker;
    }

    /** Returns the node's view of the metadata quorum, or null while the node is down. */
    @Nullable
    public QuorumInsight quorum() {
        MetadataSource source = broker == null ? null : NodeInsight.metadata(broker);
        return source == null ? null : QuorumInsight.of(source);
    }

    public boolean isUp() {
        return broker != null;
    }

    public boolean isPaused() {
        return isPaused;
    }

    public boolean isStopping() {
        return isStopping;
    }

    /** Returns the number of the current incarnation: how often the node was started. */
    public int incarnation() {
        return incarnation;
    }

    private void note(String what) {
        world.trace().note(world.nowUs(), id(), what, incarnation, 0);
    }

    public void start() {
        if (isUp()) {
            return;
        }
        incarnation++;
        note("START incarnation {1}");
        machine.diskFaults().forget();
        if (!machine.isPowered()) {
            machine.power(true);
            fabric.release();
        }
        requireNoVoucher();
        openLogs.clear();
        Broker created = Broker.create(config, machine);
        broker = created;
        isPaused = false;
        isStopping = false;
        created.start();
        created.termination().whenComplete((nothing, fault) -> {
            if (fault != null && broker == created) {
                onFault(fault);
            }
        });
    }

    /** Checks that a node has no clean shutdown marker after it was killed with open logs (INV-20). */
    private void requireNoVoucher() {
        for (Path folder : config.logDirs()) {
            try {
                if (needRecovery.contains(folder) && isBroker() && isVouchedFor(folder) && hasLogs(folder)) {
                    throw new InvariantViolation(
                            "[INV-20] Node " + id() + " was killed and has not opened its logs since, but"
                                    + " they have a clean shutdown marker");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private boolean isVouchedFor(Path folder) throws IOException {
        return machine.disk().exists(folder.resolve(".kafka_cleanshutdown"));
    }

    /** Notes that the logs need recovery, unless the node was shutting down and has already closed them. */
    private void stopped() {
        try {
            for (Path log : openLogs) {
                if (!isStopping || !isVouchedFor(log.getParent())) {
                    needRecovery.add(log.getParent());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a log directory has partitions. A power loss may have removed all of them. */
    private boolean hasLogs(Path folder) throws IOException {
        for (Path path : machine.disk().list(folder)) {
            String name = path.getFileName().toString();
            if (name.matches("(topic|passing).*-\\d+") && machine.disk().isDirectory(path)) {
                return true;
            }
        }
        return false;
    }

    /** Called when the node has opened its logs, after a recovery where that was needed. */
    public void onLogsOpen(Collection<HostedPartition> replicas) {
        needRecovery.clear();
        openLogs.clear();
        replicas.forEach(replica -> openLogs.add(replica.log().directory()));
    }

    private void onFault(Throwable fault) {
        note("FAULT " + fault);
        stopped();
        end();
        listener.onFault(this, fault);
    }

    private void end() {
        broker = null;
        machine.disk().restart();
    }

    public void kill() {
        Broker killed = broker;
        if (killed != null) {
            note("KILL");
            stopped();
            broker = null;
            killed.kill();
            end();
            listener.onKill(this);
        }
    }

    /** Turns off the machine's power until the next start. Writes that were not forced may be lost. */
    public void losePower(long seed) {
        Broker killed = broker;
        if (killed != null) {
            note("POWER LOSS");
            String votedAs = hasVoted() ? identity(logDirs().get(0)) : null;
            stopped();
            broker = null;
            machine.power(false);
            killed.kill();
            machine.disk().powerLoss(seed);
            if (votedAs != null && !votedAs.equals(identity(logDirs().get(0)))) {
                throw new InvariantViolation(
                        "[INV-67] Controller " + id() + " has lost the directory id with which it has voted");
            }
            listener.onPowerLoss(this);
        }
    }

    private boolean hasVoted() {
        QuorumInsight voter = quorum();
        return voter != null && !voter.isElectionPending() && voter.election().votedId() != ElectionState.NO_NODE;
    }

    /** Returns the text of {@code meta.properties}; empty if the file is missing. */
    public String identity(Path logDir) {
        Path file = logDir.resolve("meta.properties");
        try {
            return machine.disk().exists(file) ? new String(machine.disk().readAll(file), StandardCharsets.UTF_8) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void shutdown(Runnable then) {
        Broker stopping = broker;
        if (stopping == null || isStopping) {
            return;
        }
        note("SHUTDOWN");
        isStopping = true;
        isPaused = false;
        stopping.shutdown().whenComplete((nothing, fault) -> {
            if (broker == stopping) {
                note("SHUT DOWN cleanly");
                end();
                then.run();
            }
        });
    }

    public void pause() {
        if (broker != null && !isPaused && !isStopping) {
            note("PAUSE");
            isPaused = true;
            broker.pause();
        }
    }

    public void resume() {
        if (broker != null && isPaused) {
            note("RESUME");
            isPaused = false;
            broker.resume();
        }
    }
}
