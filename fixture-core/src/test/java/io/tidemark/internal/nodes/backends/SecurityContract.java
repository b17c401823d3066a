package io.tidemark.internal.nodes.backends;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.evidence.Evidence;
import io.tidemark.security.Security;
import io.tidemark.settings.BackendType;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that declared users, certificates and rights have the same effects on every backend. */
@Timeout(180)
public abstract class SecurityContract {
    protected abstract BackendType backend();

    private static void send(Cluster cluster, Map<String, String> settings) throws Exception {
        try (Producer<String, String> producer = cluster.clients().producer(String.class, String.class, settings)) {
            producer.send(new ProducerRecord<>("orders", "book")).get(20, SECONDS);
        }
    }

    private static void logIn(Map<String, String> settings) throws Exception {
        try (Admin admin = Admin.create(new HashMap<>(settings))) {
            admin.describeCluster().nodes().get(20, SECONDS);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MUTUAL_TLS", "PLAIN", "SCRAM_SHA_512_TLS", "OAUTHBEARER_SIGNED"})
    void usersHaveTheirDeclaredRights(Security security) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .backend(backend())
                .combined(security != Security.MUTUAL_TLS)
                .security(security)
                .user("billing")
                .user("audit")
                .allow("billing", ResourceType.TOPIC, "orders", AclOperation.WRITE)
                .topic("orders")
                .start()) {
            send(cluster, cluster.clientConfig("billing"));
            assertThatThrownBy(() -> send(cluster, cluster.clientConfig("audit")))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
            // The refusals of Apache Kafka come from its output, which can arrive after its answer.
            await("the refusal")
                    .atMost(30, SECONDS)
                    .untilAsserted(
                            () -> assertThat(Evidence.of(cluster, "test", null).findings())
                                    .contains("User:audit at", "may not DESCRIBE topic orders"));

            cluster.access().allow("audit", AclOperation.WRITE).onTopic("orders");
            send(cluster, cluster.clientConfig("audit"));
            assertThat(cluster.topic("orders").committedRecords()).hasSize(2);
            if (security.isScram()) {
                usersChange(cluster);
            }
        }
    }

    private static void usersChange(Cluster cluster) throws Exception {
        Map<String, String> old = cluster.clientConfig("audit");
        cluster.users().changePassword("audit", "another-secret");
        assertThatThrownBy(() -> logIn(old)).hasCauseInstanceOf(SaslAuthenticationException.class);
        logIn(cluster.clientConfig("audit"));

        cluster.quotas().limit("audit", QuotaKey.PRODUCER_BYTE_RATE, 1_000);
        cluster.quotas().remove("audit", QuotaKey.PRODUCER_BYTE_RATE);
    }
}
