package io.tidemark.internal.nodes.node;

import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.protocol.message.BrokerHeartbeatRequest;
import io.tidemark.broker.time.Threads;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the session of a killed broker alive for a time, by sending its heartbeats to the controllers. The crash is then noticed as late
 * as with Kafka's default session, on every backend, while other faults keep the fixture's short session. Thread-safe.
 */
public final class SessionKeeper implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    /** A broker with this offset has not caught up, so the heartbeat never unfences it. */
    private static final long NO_METADATA = -1;

    private final ClusterNodes nodes;
    private final List<Node> voters;
    private final int brokerId;
    private final long brokerEpoch;
    private final Thread thread;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** The last heartbeat to each run of a controller. One that does not answer gets no further one. */
    private final Map<BackendNode, CompletableFuture<?>> sent = new HashMap<>();

    /** Creates the keeper without starting it. */
    public SessionKeeper(ClusterNodes nodes, int brokerId, long brokerEpoch, Duration time) {
        this.nodes = nodes;
        this.voters = nodes.controllers();
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.thread = new Thread(() -> run(time), "tidemark-session-" + brokerId);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run(Duration time) {
        Wait.upTo(time, "the end of a session").until(() -> {
            nodes.all().stream()
                    .filter(node -> !node.isBroker() || voters.contains(node))
                    .forEach(this::sendTo);
            return Wait.upTo(INTERVAL, "the next heartbeat").untilDone(closed, () -> false);
        });
    }

    /** Each controller gets the heartbeat, because the active one may change. The others refuse it. */
    private void sendTo(Node controller) {
        BackendNode run = controller.current();
        CompletableFuture<?> last = sent.get(run);
        if (controller.state() == NodeState.RUNNING && (last == null || last.isDone())) {
            sent.put(
                    run,
                    run.send(new CallApi(new BrokerHeartbeatRequest()
                            .setBrokerId(brokerId)
                            .setBrokerEpoch(brokerEpoch)
                            .setCurrentMetadataOffset(NO_METADATA))));
        }
    }

    /** Sends no more heartbeats. On return its thread has ended. */
    @Override
    public void close() {
        closed.complete(null);
        Threads.joinUninterruptibly(thread);
    }
}
