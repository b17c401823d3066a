package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.errors.ClusterException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

/** Creates topics whose names only some file systems can hold, on the file system of this machine. */
class TopicSpellingIT {
    @Test
    void refusesATopicOnlyIfTheFileSystemCannotHoldIt() {
        try (Cluster cluster = Cluster.builder().brokers(1).topic("orders").start()) {
            boolean ignoresCase = Files.exists(cluster.broker(1).logDirectory().resolve("Orders-0"));

            create(cluster, "Orders", ignoresCase, "ignores case");
            create(cluster, "con.events", OS.WINDOWS.isCurrentOs(), "Windows reserves [con]");

            cluster.awaitHealthy(Duration.ofSeconds(30));
        }
    }

    private static void create(Cluster cluster, String name, boolean isRefused, String cause) {
        if (isRefused) {
            assertThatThrownBy(() -> cluster.createTopic(name, topic -> {}))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining(cause);
        } else {
            cluster.createTopic(name, topic -> {});
        }
        assertThat(cluster.topic(name).exists()).isEqualTo(!isRefused);
    }

    @Test
    void aDeletedTopicMakesRoomForAnotherSpellingAlsoOnABrokerThatWasDown() throws Exception {
        try (Cluster cluster = Cluster.builder().brokers(2).topic("orders").start()) {
            Admin admin = cluster.clients()
                    .admin(Map.of("bootstrap.servers", cluster.broker(1).address()));
            cluster.broker(2).kill();

            admin.deleteTopics(List.of("orders")).all().get(30, SECONDS);
            admin.createTopics(List.of(new NewTopic("Orders", Map.of(0, List.of(1, 2)))))
                    .all()
                    .get(30, SECONDS);
            cluster.broker(2).restart();

            cluster.awaitHealthy(Duration.ofSeconds(30));
            for (ClusterNode broker : cluster.brokers()) {
                assertThat(broker.logDirectory().toFile().list())
                        .contains("Orders-0")
                        .doesNotContain("orders-0");
            }
        }
    }
}
