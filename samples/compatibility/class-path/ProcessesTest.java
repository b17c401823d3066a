import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Test;

class ProcessesTest {
    @Test
    void nodesFindTheirLibraries() {
        try (Cluster cluster = Cluster.builder().backend(BackendType.PROCESSES).start()) {
            assertThat(cluster.brokers()).hasSize(1);
        }
    }
}
