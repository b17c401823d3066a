package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.security.Security;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An operator adds security to a running cluster. */
@Timeout(300)
class SecurityRollOutIT {
    private static final Map<String, String> AUTHORIZER =
            Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");

    private static Cluster.Builder withLogin() {
        return Cluster.builder()
                .security(Security.PLAIN)
                .user("billing", "secret")
                .topic("orders");
    }

    @Test
    void usersLogInByAnAddedMechanismUntilTheReset() throws Exception {
        try (Cluster cluster = withLogin().start()) {
            for (int round = 0; round < 2; round++) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> cluster.clientConfig("billing", Security.SCRAM_SHA_512));
                cluster.rollingRestart(Map.of("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512"));

                send(cluster.clientConfig("billing", Security.SCRAM_SHA_512));
                send(cluster.clientConfig("billing"));
                cluster.reset();
            }
        }
    }

    @Test
    void anAddedAuthorizerRefusesWhatNoAclAllows() throws Exception {
        try (Cluster cluster = withLogin().brokers(2).start()) {
            cluster.rollingRestart(AUTHORIZER);
            assertIsRefused(cluster);

            cluster.access().allow("billing", AclOperation.WRITE).onTopic("orders");
            send(cluster.clientConfig("billing"));

            cluster.rollingRestart(Map.of("authorizer.class.name", ""));
            cluster.reset();
            send(cluster.clientConfig("billing"));

            // The reset has deleted the ACL, although no node had an authorizer then.
            cluster.rollingRestart(AUTHORIZER);
            assertIsRefused(cluster);
        }
    }

    @Test
    void combinedNodesKeepTheirQuorumAndTakeSuperUsers() throws Exception {
        try (Cluster cluster =
                withLogin().brokers(3).controllers(3).combined(true).start()) {
            cluster.rollingRestart(AUTHORIZER);
            assertIsRefused(cluster);

            cluster.rollingRestart(Map.of("super.users", "User:billing"));
            send(cluster.clientConfig("billing"));
        }
    }

    @Test
    void clientsWithoutALoginCannotGetAnAuthorizerLater() {
        try (Cluster cluster = withLogin().config("listeners", "PLAINTEXT://:0").start()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.rollingRestart(AUTHORIZER))
                    .withMessageContaining("[PLAINTEXT] do not log in");
            assertThat(cluster.nodes()).allMatch(node -> node.changedConfigs().isEmpty());
        }
    }

    private static void assertIsRefused(Cluster cluster) {
        assertThatThrownBy(() -> send(cluster.clientConfig("billing")))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    private static void send(Map<String, ?> login) throws Exception {
        Map<String, Object> config = new HashMap<>(login);
        config.put("enable.idempotence", false);
        try (Producer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "order-1")).get();
        }
    }
}
