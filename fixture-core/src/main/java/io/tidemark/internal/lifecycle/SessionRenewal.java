package io.tidemark.internal.lifecycle;

import io.tidemark.backend.Capability;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.BrokerHeartbeatRequest;
import io.tidemark.broker.protocol.message.BrokerHeartbeatResponse;
import io.tidemark.internal.nodes.control.ClusterControl;
import io.tidemark.internal.nodes.faults.FaultListener;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.requests.RequestObserver;
import io.tidemark.requests.RequestRule;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Waits until the controller has accepted a new heartbeat of each broker that reaches it. A fault that ends just before a session expires
 * leaves the broker unfenced, but its next heartbeat may come too late. Thread-safe.
 */
final class SessionRenewal {
    /** A test that sets a longer session or heartbeat interval does not want to wait for it. */
    private static final long LONGEST_WAIT_MS = 10_000;

    private final ClusterNodes nodes;
    private final ClusterControl control;
    private final FaultListener faultLog;
    private final Supplier<Map<String, String>> config;

    SessionRenewal(
            ClusterNodes nodes, ClusterControl control, FaultListener faultLog, Supplier<Map<String, String>> config) {
        this.nodes = nodes;
        this.control = control;
        this.faultLog = faultLog;
        this.config = config;
    }

    /**
     * Waits until each session was renewed or has expired, and all nodes know which. Where heartbeats cannot be observed,
     * that takes the whole session timeout.
     */
    void await() {
        Set<Integer> renewed = ConcurrentHashMap.newKeySet();
        Map<String, Integer> senders = new HashMap<>();
        try (RequestObserver ignored = control.capabilities().contains(Capability.REQUEST_FAULTS)
                ? heartbeats().observe(message -> onMessage(message, senders, renewed))
                : null) {
            Wait.upTo(longestWaitMs(), "the heartbeats of the brokers")
                    .failingOn(nodes::requireNoHalt)
                    .until(() -> renewed.containsAll(nodes.connectivity().connectedBrokerIds()));
        }
        Readiness.awaitNewestMetadata(nodes);
    }

    /** The controller looks for expired sessions only now and then. */
    private long longestWaitMs() {
        String session = config.get().get(BrokerConfigs.BROKER_SESSION_TIMEOUT_MS);
        return session == null ? LONGEST_WAIT_MS : Math.min(LONGEST_WAIT_MS, Long.parseLong(session.strip()) * 3 / 2);
    }

    private RequestRule heartbeats() {
        return control.requestFaults()
                .newRule(id -> {}, faultLog, () -> mistake -> {}, 0)
                .fromAnyone()
                .on(ApiKey.BROKER_HEARTBEAT);
    }

    private static void onMessage(ObservedMessage message, Map<String, Integer> senders, Set<Integer> renewed) {
        if (message.body() instanceof BrokerHeartbeatRequest request) {
            senders.put(message.clientId(), request.brokerId());
        }
        Integer sender = senders.get(message.clientId());
        if (sender != null
                && message.body() instanceof BrokerHeartbeatResponse response
                && response.errorCode() == ErrorCode.NONE.code()) {
            renewed.add(sender);
        }
    }
}
