package io.tidemark.internal.nodes.plugins;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.Test;

class PluginErrorIT {
    @Test
    void aFailedAssertionInAPluginFailsTheTestAndAnExceptionOnlyTheRequest() {
        try (Cluster cluster = Cluster.builder()
                .config("create.topic.policy.class.name", Asserting.class.getName())
                .start()) {
            for (String topic : List.of("exception", "assertion")) {
                var created = cluster.clients().admin().createTopics(List.of(new NewTopic(topic, 1, (short) 1)));
                assertThatThrownBy(created.all()::get).hasCauseInstanceOf(UnknownServerException.class);
            }

            assertThatThrownBy(cluster::close)
                    .hasMessageContaining("Asserting has thrown: java.lang.AssertionError: too few replicas")
                    .hasMessageNotContaining("on purpose");
        }
    }

    public static class Asserting implements CreateTopicPolicy {
        @Override
        public void validate(RequestMetadata topic) {
            if (topic.topic().equals("exception")) {
                throw new IllegalStateException("on purpose");
            }
            throw new AssertionError("too few replicas");
        }

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }
}
