package io.tidemark.chaos.internal.frameworks;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives each start of a numbered process its own gateway to the brokers, which knows its clients whatever their ids. Not thread-safe. */
public final class ProcessGateways implements AutoCloseable {
    private final Gateways gateways;
    private final Map<Integer, Gateway> byProcess = new TreeMap<>();
    private boolean isClosed;

    public ProcessGateways(Cluster cluster) {
        this.gateways = new Gateways(cluster);
    }

    /** Opens the gateway for the next start of a process, and returns its bootstrap servers. */
    public String open(int process) {
        Gateway gateway = gateways.open(process);
        byProcess.put(process, gateway);
        return gateway.bootstrapServers();
    }

    /** Returns the processes that have had a gateway, in order. */
    public List<Integer> processes() {
        return List.copyOf(byProcess.keySet());
    }

    /** Ends the group memberships and transactions of a process that has ended, as their timeouts would later. */
    public void endSessions(int process) {
        onGateway(process, gateway -> {
            gateway.cut();
            gateway.endSessions();
        });
    }

    public void reachable(int process, boolean isReachable) {
        onGateway(process, gateway -> gateway.reachable(isReachable));
    }

    /** Cuts the connections of a process for good. */
    public void cut(int process) {
        onGateway(process, Gateway::cut);
    }

    private void onGateway(int process, Consumer<Gateway> action) {
        Gateway gateway = byProcess.get(process);
        if (!isClosed && gateway != null) {
            gateways.run(() -> action.accept(gateway));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        gateways.close();
    }
}
