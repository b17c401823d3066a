package io.tidemark.chaos.internal.proxy;

import io.tidemark.chaos.internal.proxy.Exchange.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What waits in a gateway while all or some of its connections are held. Used on the loop of {@link Gateways}. */
final class HeldTraffic {
    private final Set<Connection> connections = new HashSet<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isAll;

    void holdAll() {
        isAll = true;
    }

    void hold(Connection connection) {
        connections.add(connection);
    }

    /** Runs a step of a connection now, or in its order when the connection is no longer held. */
    void pass(Connection connection, Runnable step) {
        if (isAll || connections.contains(connection)) {
            waiting.add(() -> pass(connection, step));
        } else {
            step.run();
        }
    }

    void release() {
        connections.clear();
        isAll = false;
        runWaiting();
    }

    void release(Connection connection) {
        connections.remove(connection);
        runWaiting();
    }

    private void runWaiting() {
        List<Runnable> steps = List.copyOf(waiting);
        waiting.clear();
        steps.forEach(Runnable::run);
    }
}
