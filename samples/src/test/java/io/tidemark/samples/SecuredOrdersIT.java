package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.junit5.User;
import io.tidemark.security.Security;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;

/** Runs the code snippets of {@code samples/docs/security.md}. {@link DocsTest} compares them with the page. */
class SecuredOrdersIT {
    // docs: secured
    @Test
    @KafkaCluster(
            security = Security.SCRAM_SHA_512_TLS,
            users = {@User("billing"), @User("audit")},
            topics = @Topic(name = "orders"))
    void billingSendsOrders(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("orders", "book")).get(); // as the first user, billing

        Map<String, Object> settings = new HashMap<>(cluster.clientConfig("audit"));
        settings.put("client.id", "audit-admin");
        try (Admin admin = Admin.create(settings)) {
            admin.listTopics().names().get();
        }
    }
    // docs: end

    @Test
    @KafkaCluster(security = Security.SCRAM_SHA_512, users = @User("billing"))
    void theOldPasswordIsRefused(Cluster cluster, Chaos chaos) {
        Map<String, Object> oldLogin = new HashMap<>(cluster.clientConfig("billing"));

        chaos.users().changePassword("billing", "new-secret");

        try (Admin admin = Admin.create(oldLogin)) {
            assertThatThrownBy(() -> admin.listTopics().names().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }
}
