package io.tidemark.connect;

import io.tidemark.Cluster;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The workers of a {@link ConnectHandle} until the next reset of the cluster. Each start of a worker has its own gateway
 * to the brokers, which knows the worker's clients whatever their ids. Thread-safe.
 */
final class Deployment implements AutoCloseable {
    private final Cluster cluster;
    private final Workers workers;
    private final Gateways gateways;
    private final Map<Integer, Gateway> gatewayByWorker = new TreeMap<>();
    private boolean isClosed;

    /** Starts all workers at the same time, and waits for them. */
    Deployment(Cluster cluster, Connect settings) {
        this.cluster = cluster;
        this.workers = new Workers(new WorkerSetup(cluster, settings));
        this.gateways = new Gateways(cluster);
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
        Gateway gateway = gateways.open(worker);
        gatewayByWorker.put(worker, gateway);
        Map<String, String> clientConfig = new TreeMap<>(cluster.clientConfig());
        clientConfig.put("bootstrap.servers", gateway.bootstrapServers());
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
        List.copyOf(gatewayByWorker.keySet()).forEach(this::restart);
    }

    /** Ends the group memberships and transactions of a worker that has ended, as their timeouts would later. */
    synchronized void endSessions(int worker) {
        onGateway(worker, gateway -> {
            gateway.cut();
            gateway.endSessions();
        });
    }

    synchronized void cut(int worker, boolean isCut) {
        workers.get(worker).onCut(isCut);
        onGateway(worker, gateway -> gateway.reachable(!isCut));
    }

    private void onGateway(int worker, Consumer<Gateway> action) {
        Gateway gateway = gatewayByWorker.get(worker);
        if (!isClosed && gateway != null) {
            gateways.run(() -> action.accept(gateway));
        }
    }

    /** Kills the workers: a clean shutdown would wait for brokers that a test has left down. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        try {
            gatewayByWorker.keySet().forEach(workers::kill);
            gatewayByWorker.keySet().forEach(worker -> onGateway(worker, Gateway::cut));
        } finally {
            isClosed = true;
            gateways.close();
        }
    }
}
