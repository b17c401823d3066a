package io.tidemark.standalone;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.InProcessBackend;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * An address at which clients outside of this machine or container reach the brokers: the first at the port, and the others
 * at the ports after it.
 *
 * @param listener the name of the listener that advertises it
 * @param firstId the id of the first broker
 */
record PublishedAddress(String listener, String host, int port, int firstId) {
    private static final String ANY_HOST = "0.0.0.0:";

    /** Returns the address that a broker advertises. */
    String of(int brokerId) {
        return new HostPort(host, portOf(brokerId)).toString();
    }

    private int portOf(int brokerId) {
        return port + brokerId - firstId;
    }

    /** Returns a backend whose brokers listen at all interfaces for these addresses. */
    static NodeRunner backend(List<PublishedAddress> published) {
        return new PublishingBackend(new InProcessBackend(), published);
    }

    private record PublishingBackend(NodeRunner real, List<PublishedAddress> published) implements NodeRunner {
        @Override
        public String name() {
            return real.name();
        }

        @Override
        public Set<Capability> capabilities() {
            // These faults would act on the ports that the fixture knows, which clients do not use.
            Set<Capability> capabilities = EnumSet.copyOf(real.capabilities());
            capabilities.remove(Capability.ADDRESS_FAULTS);
            return capabilities;
        }

        @Override
        public String limitation() {
            return "for faults of addresses, start the program without --publish";
        }

        @Override
        public BackendNode create(NodeSpec spec, NodeListener listener) {
            return real.create(spec.listeningAt((name, address) -> boundAddress(spec, name, address)), listener);
        }

        private String boundAddress(NodeSpec spec, String name, String address) {
            return published.stream()
                    .filter(each -> each.listener().equals(name))
                    .map(each -> ANY_HOST + each.portOf(spec.nodeId()))
                    .findFirst()
                    .orElse(address);
        }

        @Override
        public void forget(int nodeId) {
            real.forget(nodeId);
        }
    }
}
