package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.chaos.Chaos;
import io.tidemark.clients.ClientConfig;
import io.tidemark.junit5.Allow;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.User;
import io.tidemark.security.Security;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

/** Runs the code snippets of {@code samples/docs/security.md} about ACLs. {@link DocsTest} compares them with the page. */
class DocsAccessIT {
    @Test
    @KafkaCluster(
            security = Security.PLAIN,
            users = @User("billing"),
            topics = {@Topic(name = "orders"), @Topic(name = "salaries")},
            allow = @Allow(user = "billing", operations = AclOperation.READ, topic = "orders", group = "billing"))
    void salariesAreRefused(Cluster cluster, @ClientConfig("group.id=billing") Consumer<String, String> consumer) {
        consumer.subscribe(List.of("salaries"));
        assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(10))).isInstanceOf(TopicAuthorizationException.class);

        cluster.access().allow("billing", AclOperation.READ).onTopic("salaries");
        assertThat(consumer.poll(Duration.ofMillis(100))).isEmpty();
    }

    // docs: revoked
    @Test
    @KafkaCluster(
            security = Security.SCRAM_SHA_512,
            users = @User("billing"),
            topics = @Topic(name = "orders"),
            allow = @Allow(user = "billing", operations = AclOperation.READ, topic = "orders", group = "billing"))
    void aRightIsRevoked(Chaos chaos, @ClientConfig("group.id=billing") Consumer<String, String> consumer) {
        consumer.subscribe(List.of("orders"));

        chaos.access().revoke("billing", AclOperation.READ).onTopic("orders");
        assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(10))).isInstanceOf(TopicAuthorizationException.class);

        chaos.heal();
        assertThat(consumer.poll(Duration.ofMillis(100))).isEmpty();
    }
    // docs: end
}
