package io.tidemark.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.tidemark.broker.network.PortReservation;
import io.tidemark.internal.nodes.node.ClusterListeners;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class EngineHostTest {
    /** Opens no connection. The last address is reserved for documentation. */
    @ParameterizedTest
    @CsvSource({
        "localhost, 127.0.0.1, true",
        "::1, 127.0.0.1, true",
        "127.0.0.2, 127.0.0.2, false",
        "203.0.113.7, 0.0.0.0, false"
    })
    void onlyAnotherMachinePublishesBeyondLoopback(String name, String published, boolean isDirect) throws IOException {
        EngineHost host = EngineHost.of(name).preferLoopback();

        assertThat(host.publishAddress()).isEqualTo(published);
        assertThat(host.isHostOfNodes()).isEqualTo(isDirect);
    }

    @Test
    void retriesAConnectionUntilTheContainerHasEnded() throws IOException {
        AtomicInteger refusals = new AtomicInteger();
        try (PortReservation closed = PortReservation.reserve(ClusterListeners.HOST, 0)) {
            assertThatIOException()
                    .isThrownBy(() -> EngineHost.of(ClusterListeners.HOST)
                            .connect(closed.port(), () -> refusals.incrementAndGet() == 3))
                    .withMessage("Its container has ended");
        }
    }
}
