package io.tidemark.internal.nodes.backends.apache;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.Cluster;
import io.tidemark.settings.BackendType;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class UmlautFolderIT {
    @Test
    void apacheKafkaRunsInAFolderWithAnUmlaut(@TempDir Path parent) {
        String name = "Jürgen M";
        assumeTrue(
                Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"))
                        .newEncoder()
                        .canEncode(name),
                "The locale of this JVM allows no umlaut in a file name");

        try (Cluster cluster = Cluster.builder()
                .backend(BackendType.APACHE_KAFKA)
                .brokers(1)
                .combined(true)
                .directory(parent.resolve(name))
                .topic("orders")
                .start()) {
            assertThat(cluster.broker(1).logDirectory().resolve("orders-0")).isDirectory();
        }
    }
}
