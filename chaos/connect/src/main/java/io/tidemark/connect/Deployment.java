package io.tidemark.connect;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.frameworks.ProcessGateways;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The workers of a {@link ConnectHandle} until the next reset of the cluster. Each start of a worker has its own gateway
 * to the brokers, which knows the worker's clients whatever their ids. Thread-safe.
 */
final class Deployment implements AutoCloseable {
    private final Cluster cluster;
    private final Workers workers;
    private final ProcessGateways gateways;
    private boolean isClosed;

    /** Starts all workers at the same time, and waits for them. */
    Deployment(Cluster cluster, Connect settings) {
        this.cluster = cluster;
        this.workers = new Workers(new WorkerSetup(cluster, settings));
        this.gateways = new ProcessGateways(cluster);
        try {
            IntStream.range(0, settings.workers).forEach(this::launch);
            IntStream.range(0, settings.workers).forEach(workers::awaitStart);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    Workers workers() {
        return workers;
    }

    private void launch(int worker) {
        Map<String, String> clientConfig = new TreeMap<>(cluster.clientConfig());
        clientConfig.put("bootstrap.servers", gateways.open(worker));
        workers.launch(worker, clientConfig, Map.of());
    }

    /** Starts a worker again if its process has ended. */
    synchronized void restart(int worker) {
        if (!isClosed && !workers.get(worker).isRunning()) {
            endSessions(worker);
            launch(worker);
            workers.awaitStart(worker);
        }
    }

    synchronized void restartEnded() {
        gateways.processes().forEach(this::restart);
    }

    /** Ends the group memberships and transactions of a worker that has ended, as their timeouts would later. */
    synchronized void endSessions(int worker) {
        gateways.endSessions(worker);
    }

    synchronized void cut(int worker, boolean isCut) {
        workers.get(worker).onCut(isCut);
        gateways.reachable(worker, !isCut);
    }

    /** Kills the workers: a clean shutdown would wait for brokers that a test has left down. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        try {
            gateways.processes().forEach(workers::kill);
            gateways.processes().forEach(gateways::cut);
        } finally {
            isClosed = true;
            gateways.close();
        }
    }
}
