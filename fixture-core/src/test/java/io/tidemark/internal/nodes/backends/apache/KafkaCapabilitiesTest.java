package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.backend.Capability;
import io.tidemark.broker.BrokerConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaCapabilitiesTest {
    private final KafkaCapabilities capabilities = new KafkaCapabilities(false);

    private static BrokerConfig withClientsOn(String protocol) {
        return BrokerConfig.of(
                Map.of(
                        "process.roles", "broker",
                        "node.id", "1",
                        "listeners", "CLIENTS://127.0.0.1:9092,NODES://127.0.0.1:9093",
                        "listener.security.protocol.map",
                                "CLIENTS:" + protocol + ",NODES:PLAINTEXT,CONTROLLER:PLAINTEXT",
                        "inter.broker.listener.name", "NODES",
                        "controller.listener.names", "CONTROLLER",
                        "controller.quorum.voters", "2@127.0.0.1:9094",
                        "log.dirs", "unused"),
                BrokerConfig.UnknownNames.REJECT);
    }

    @Test
    void requestsOfClientsWithTlsCannotFail() {
        capabilities.restrictTo(withClientsOn("SSL"));

        assertThat(capabilities.all()).contains(Capability.CUT_LINKS).doesNotContain(Capability.REQUEST_FAULTS);
        assertThat(capabilities.limitation()).contains("REQUEST_FAULTS", "TLS");
    }

    @Test
    void otherRequestsCan() {
        capabilities.restrictTo(withClientsOn("PLAINTEXT"));

        assertThat(capabilities.all())
                .contains(Capability.REQUEST_FAULTS)
                .doesNotContain(Capability.PAUSE, Capability.DISK_FAULTS);
        assertThat(capabilities.limitation()).isEmpty();
    }
}
