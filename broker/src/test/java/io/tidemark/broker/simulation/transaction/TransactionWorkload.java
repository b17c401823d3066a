package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.simulation.client.ReadCommittedView;
import io.tidemark.broker.simulation.client.SimulatedConsumer;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.SimulatedNode;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The transactional clients of a run. They share their topic with other producers. */
public final class TransactionWorkload {
    private final World world;
    private final SimulatedCluster cluster;
    private final TransactionOptions options;
    private final TransactionOracle transactionOracle;
    private final List<TransactionalId> ids = new ArrayList<>();
    private final List<SimulatedConsumer> readers = new ArrayList<>();
    private final List<OffsetReader> offsetReaders = new ArrayList<>();
    private final MarkerReplayer markerReplayer;

    private boolean isEnding;

    public TransactionWorkload(
            World world,
            ClusterOracle oracle,
            SimulatedCluster cluster,
            int brokers,
            TransactionOptions options,
            String topic) {
        this.world = world;
        this.cluster = cluster;
        this.options = options;
        transactionOracle = new TransactionOracle(world, oracle, topic, options.hasImplicitPartitions());
        oracle.checkAlso(transactionOracle);
        for (int i = 1; i <= options.ids; i++) {
            TransactionalId id = new TransactionalId(
                    world,
                    i,
                    options.rivalEveryMs,
                    (of, instance) -> new TransactionalClient(
                            world, oracle, transactionOracle, cluster.newClientMachine(), brokers, of, options, topic));
            ids.add(id);
            offsetReaders.add(
                    new OffsetReader(world, oracle, transactionOracle, cluster.newClientMachine(), brokers, id, topic));
        }
        markerReplayer = new MarkerReplayer(
                world, oracle, transactionOracle, cluster.newClientMachine(), brokers, options, topic);
        SimulatedMachine machine = cluster.newClientMachine();
        readers.add(new SimulatedConsumer(
                world,
                oracle,
                machine,
                brokers,
                100,
                topic,
                new ReadCommittedView(transactionOracle, machine.id(), topic)));
    }

    public void start() {
        ids.forEach(TransactionalId::start);
        readers.forEach(SimulatedConsumer::start);
        offsetReaders.forEach(OffsetReader::start);
        markerReplayer.start();
        if (options.blackoutAtMs > 0) {
            world.after(options.blackoutAtMs * World.MS, 0, "blackout", this::blackout);
        }
    }

    /** Kills all brokers at once, so that they restart with the high watermarks of their last checkpoints. */
    private void blackout() {
        if (isEnding) {
            return;
        }
        for (SimulatedNode node : cluster.brokers()) {
            if (node.isUp()) {
                node.kill();
                world.after(world.between(50, 600) * World.MS, node.id(), "start", node::start);
            }
        }
    }

    public void end() {
        isEnding = true;
        markerReplayer.end();
        ids.forEach(TransactionalId::end);
    }

    public void hurry() {
        readers.forEach(SimulatedConsumer::hurry);
    }

    /** Returns what has not recovered yet, or an empty text. */
    public String missing() {
        for (TransactionalId id : ids) {
            if (!id.isAtRest() && !transactionOracle.hasLostState(id.name())) {
                return id + " has a transaction without an outcome";
            }
        }
        String missing = transactionOracle.missing();
        if (!missing.isEmpty()) {
            return missing;
        }
        for (SimulatedConsumer reader : readers) {
            if (!reader.isWhole()) {
                return reader + " has not read all committed records";
            }
        }
        for (int i = 0; i < ids.size(); i++) {
            long last = transactionOracle.lastOffset(ids.get(i));
            if (offsetReaders.get(i).seen() != last && transactionOracle.isLastOffsetKnown(ids.get(i))) {
                return "the offset of " + ids.get(i).group() + " was last fetched as "
                        + offsetReaders.get(i).seen() + ", but " + last + " is committed";
            }
        }
        return "";
    }

    public void checkEnd() {
        transactionOracle.checkEnd();
        readers.forEach(SimulatedConsumer::checkRead);
    }

    /** Adds the transactional ids and their partitions to the subjects of the checks. */
    public void count(Map<CheckFamily, CheckFamily.Extent> extents) {
        ids.forEach(id -> CheckFamily.TRANSACTIONS.count(extents, !transactionOracle.hasLostState(id.name())));
        transactionOracle.count(extents);
    }

    public String summary() {
        return transactionOracle.summary();
    }
}
