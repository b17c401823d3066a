package io.tidemark;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.security.Security;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters whose clients have to log in. */
@Timeout(120)
class ClusterSecurityIT {
    private static void send(Cluster cluster, Map<String, ?> settings) throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class, settings);
        producer.send(new ProducerRecord<>("orders", "book")).get(20, SECONDS);
    }

    private static void assertConnects(Map<String, String> settings) throws Exception {
        try (Admin admin = Admin.create(new HashMap<>(settings))) {
            assertThat(admin.describeCluster().nodes().get(20, SECONDS)).isNotEmpty();
        }
    }

    private static void assertCannotLogIn(Map<String, String> settings) {
        try (Admin admin = Admin.create(new HashMap<>(settings))) {
            assertThatThrownBy(() -> admin.describeCluster().nodes().get(20, SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NONE", "TLS", "OAUTHBEARER_SIGNED", "OAUTHBEARER_SIGNED_TLS"},
            mode = EnumSource.Mode.EXCLUDE)
    void theBrokersKnowWhichUserAClientIs(Security security) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .security(security)
                .user("billing", "it's \"secret\" \\")
                .user("o'brien@example.org")
                .authorizer()
                .topic("orders")
                .start()) {
            cluster.access().allow("billing", AclOperation.WRITE).onTopic("orders");

            send(cluster, Map.of());
            assertThatThrownBy(() -> send(cluster, cluster.clientConfig("o'brien@example.org")))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void clientsOfEveryListenerUseTls() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .security(Security.TLS)
                .listeners("EXTERNAL")
                .advertisedListener("PROXY", (id, address) -> address.replace("127.0.0.1", "localhost"))
                .topic("orders")
                .start()) {
            send(cluster, Map.of());
            send(cluster, Map.of("bootstrap.servers", cluster.bootstrapServers("EXTERNAL")));
            send(cluster, Map.of("bootstrap.servers", cluster.bootstrapServers("PROXY")));

            assertThat(cluster.bootstrapServers("SSL")).isEqualTo(cluster.bootstrapServers());
            assertThat(cluster.clientConfig()).containsEntry("security.protocol", "SSL");
        }
    }

    @Test
    void declaredUsersCanLogInToEveryBrokerAtOnce() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(3)
                .security(Security.SCRAM_SHA_256)
                .user("billing")
                .start()) {
            for (ClusterNode broker : cluster.brokers()) {
                Map<String, String> settings = new HashMap<>(cluster.clientConfig());
                settings.put("bootstrap.servers", broker.address());
                assertConnects(settings);
            }
        }
    }

    /** With users that only the controller knows at first, a few of these logins would fail. */
    @Test
    @Tag("long")
    @Timeout(240)
    void declaredUsersCanLogInAfterEveryStart() throws Exception {
        for (int start = 0; start < 100; start++) {
            try (Cluster cluster = Cluster.builder()
                    .brokers(3)
                    .security(Security.SCRAM_SHA_512)
                    .user("billing")
                    .start()) {
                assertConnects(cluster.clientConfig());
            }
        }
    }

    @Test
    void usersChangeWhileTheClusterRuns() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .security(Security.SCRAM_SHA_512)
                .user("billing")
                .user("audit")
                .start()) {
            Map<String, String> first = cluster.clientConfig("billing");

            cluster.users().changePassword("billing", "new");
            assertCannotLogIn(first);
            assertConnects(cluster.clientConfig("billing"));

            cluster.users().add("shipping");
            assertConnects(cluster.clientConfig("shipping"));

            Map<String, String> audit = cluster.clientConfig("audit");
            cluster.users().delete("audit");
            assertCannotLogIn(audit);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clientConfig("audit"))
                    .withMessage("The cluster has no user [audit]; it has [billing, shipping]");

            cluster.reset();
            assertConnects(first);
            assertConnects(audit);
            assertThat(cluster.users().names()).containsExactlyInAnyOrder("billing", "audit");
        }
    }

    @Test
    void aRequestFaultMakesALoginFail() throws Exception {
        try (Cluster cluster = Cluster.builder().security(Security.PLAIN_TLS).start()) {
            cluster.requests().on(ApiKey.SASL_AUTHENTICATE).once().answer(ErrorCode.SASL_AUTHENTICATION_FAILED);

            assertCannotLogIn(cluster.clientConfig());
            assertConnects(cluster.clientConfig());
        }
    }

    @Test
    void aTestNeedsNoRightsItself() throws Exception {
        try (Cluster cluster = Cluster.builder()
                .security(Security.PLAIN_TLS)
                .authorizer()
                .topic("orders")
                .start()) {
            send(cluster, cluster.adminConfig());

            assertThat(cluster.broker(1)
                            .send(KafkaRequests.commitOffset("billing", "orders", 0, 1))
                            .error())
                    .isNotEqualTo(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        }
    }

    @Test
    void usersOfOtherMechanismsDoNotChange() {
        try (Cluster cluster = Cluster.builder().security(Security.PLAIN).start()) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> cluster.users().add("billing"))
                    .withMessageContaining("SCRAM_SHA_512");
        }
    }

    @Test
    void usersNeedALogin() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder().user("billing").start())
                .withMessageContaining("[billing]")
                .withMessageContaining("security NONE");
    }

    @Test
    void usersWithACertificateNeedANameThatIsNotEscapedInIt() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Cluster.builder()
                        .security(Security.MUTUAL_TLS)
                        .user("Shop, Billing")
                        .start())
                .withMessageContaining("[Shop, Billing]");
    }

    @Test
    void aListenersOwnConfigsAreChecked() {
        Cluster.Builder builder = Cluster.builder();

        builder.config("listener.name.sasl_ssl.plain.connections.max.reauth.ms", "5000");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.config("listener.name.sasl_ssl.connections.max.reauth", "5000"))
                .withMessageContaining("did you mean [connections.max.reauth.ms]");
    }
}
