import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import org.junit.jupiter.api.Test;

class UnfitNettyTest {
    @Test
    void startNamesBothJarsAndTheBom() {
        assertThatThrownBy(() -> Cluster.builder().start().close())
                .hasMessageContainingAll(
                        "netty-transport-4.1.", "netty-common-4.1.86.Final.jar", "netty-bom:4.1.86.Final");
    }
}
