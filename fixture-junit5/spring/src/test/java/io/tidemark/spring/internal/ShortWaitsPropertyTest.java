package io.tidemark.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.proxy.BackOffClock;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the property with which an application keeps its own waits. */
class ShortWaitsPropertyTest {
    private record WithShortBackOffs() implements Routes {
        @Override
        public InetSocketAddress addressOf(String name, String host, int port) {
            return InetSocketAddress.createUnresolved(host, port);
        }

        @Override
        public Optional<BackOffClock> backOffs() {
            return Optional.of(new BackOffClock(() -> 0));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void shortWaitsCanBeTurnedOff(String value, int beans) {
        try (WiredContext context = new WiredContext()) {
            context.routesOfRun = new WithShortBackOffs();
            context.file.put("tidemark.short-waits", value);

            context.wire();

            assertThat(context.getBeansOfType(ShortWaits.class)).hasSize(beans);
        }
    }
}
