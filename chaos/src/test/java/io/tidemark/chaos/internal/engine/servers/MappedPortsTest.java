package io.tidemark.chaos.internal.engine.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The fakes have the members of Testcontainers and of its Docker client. */
class MappedPortsTest {
    public record Port(@Nullable Integer getPublicPort) {}

    public record Container(Map<String, String> getLabels, List<Port> ports) {
        public Port[] getPorts() {
            return ports.toArray(Port[]::new);
        }
    }

    public record Command(List<Container> exec) {}

    public record Client(Command listContainersCmd) {}

    public record Factory(Client client, String dockerHostIpAddress) {
        public static final String SESSION_ID = "ours";

        public static Factory instance() {
            String label = "org.testcontainers.sessionId";
            List<Container> running = List.of(
                    new Container(Map.of(label, "ours"), List.of(new Port(32_768), new Port(null))),
                    new Container(Map.of(label, "theirs"), List.of(new Port(32_769))),
                    new Container(Map.of(), List.of(new Port(5_432))));
            return new Factory(new Client(new Command(running)), "engine.invalid");
        }
    }

    public record UnusedFactory(@Nullable Client connected) {
        public static UnusedFactory instance() {
            return new UnusedFactory(null);
        }

        public Client client() {
            throw new AssertionError("This would search for an engine");
        }
    }

    @Test
    void onlyTheContainersOfThisSessionCount() throws Exception {
        assertThat(MappedPorts.of(Factory.class))
                .containsExactly(InetSocketAddress.createUnresolved("engine.invalid", 32_768));
    }

    @Test
    void testcontainersThatNoTestHasUsedIsNotStarted() throws Exception {
        assertThat(MappedPorts.of(UnusedFactory.class)).isEmpty();
    }
}
