package io.tidemark.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class PluginLifecycleIT {
    @ParameterizedTest
    @CsvSource({
        "create.topic.policy.class.name, com.example.Missing, but [com.example.Missing] is not on the class path",
        "alter.config.policy.class.name, java.lang.String, does not implement org.apache.kafka.server.policy.Alter",
        "create.topic.policy.class.name, io.tidemark.plugins.EchoPolicy, refused.prefix is missing",
        "create.topic.policy.class.name, org.apache.kafka.server.policy.CreateTopicPolicy, a public constructor",
        "group.share.assignors, io.tidemark.plugins.EchoPolicy, ShareGroupPartitionAssignor"
    })
    void unusableClassFailsTheStart(String config, String className, String reason) {
        assertThatThrownBy(() ->
                        Cluster.builder().config(config, className).start().close())
                .hasMessageContainingAll(config, className, reason);
    }

    @Test
    void eachStartOfANodeHasAPluginThatIsClosedOnce() {
        Counted.EVENTS.clear();
        try (Cluster cluster = Cluster.builder()
                .config("alter.config.policy.class.name", Counted.class.getName())
                .start()) {
            ClusterNode controller = cluster.controller();
            controller.kill();
            controller.restart();
        }

        assertThat(Counted.EVENTS).containsExactly("node 1001", "closed", "node 1001", "closed");
    }

    public static final class Counted extends EchoPolicy {
        static final List<String> EVENTS = new CopyOnWriteArrayList<>();

        @Override
        public void configure(Map<String, ?> configs) {
            EVENTS.add("node " + configs.get("node.id"));
        }

        @Override
        public void close() {
            EVENTS.add("closed");
        }
    }
}
