package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.backend.Capability;
import io.tidemark.broker.BrokerConfig;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The capabilities of a cluster of Apache Kafka, whose nodes are controlled from outside. Thread-safe.
 *
 * <pre>{@code
 * KafkaCapabilities capabilities = new KafkaCapabilities(true);
 * capabilities.restrictTo(config);
 * capabilities.all().contains(Capability.REQUEST_FAULTS); // false if the clients of this node use TLS
 * }</pre>
 */
public final class KafkaCapabilities {
    private final boolean canPause;
    private volatile boolean isEncrypted;

    /** @param canPause whether the nodes can be paused here */
    public KafkaCapabilities(boolean canPause) {
        this.canPause = canPause;
    }

    /** Removes what is impossible with the configuration of a node: a proxy cannot read encrypted requests. */
    public void restrictTo(BrokerConfig config) {
        isEncrypted |= config.listeners().stream()
                .anyMatch(listener -> config.securityProtocol(listener.name()).isEncrypted());
    }

    public Set<Capability> all() {
        Set<Capability> capabilities = EnumSet.of(
                Capability.KILL,
                Capability.STOP,
                Capability.RESTART,
                Capability.INSPECT,
                Capability.FILES,
                Capability.MANAGE,
                Capability.CUT_LINKS,
                Capability.ADDRESS_FAULTS,
                Capability.LOSE_POWER);
        if (canPause) {
            capabilities.add(Capability.PAUSE);
        }
        if (!isEncrypted) {
            capabilities.add(Capability.REQUEST_FAULTS);
        }
        return Collections.unmodifiableSet(capabilities);
    }

    /** Returns the reason for what was removed, for error messages; empty if there is none. */
    public String limitation() {
        return isEncrypted
                ? Capability.REQUEST_FAULTS
                        + " is not possible here, because clients of this cluster use TLS and a proxy"
                        + " before Apache Kafka cannot read their requests"
                : "";
    }
}
