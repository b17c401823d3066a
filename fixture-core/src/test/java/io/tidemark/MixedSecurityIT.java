package io.tidemark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.security.Security;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose clients connect in more than one way. Each user sees only the topic with the same name. */
class MixedSecurityIT {
    @Test
    void anOpenListenerBesideASecuredOneHasAnonymousClients() throws Exception {
        try (Cluster cluster = withUsers(Security.SCRAM_SHA_512_TLS)
                .config("listeners", "PLAINTEXT://:0")
                .start()) {
            cluster.certificates().renew();

            assertThat(userOf(cluster.clientConfig("ann"))).isEqualTo("ann");
            assertThat(userOf(cluster.clientConfig("", Security.NONE))).isEqualTo("ANONYMOUS");
            assertThat(userOf(Map.of("bootstrap.servers", cluster.bootstrapServers("PLAINTEXT"))))
                    .isEqualTo("ANONYMOUS");
        }
    }

    @Test
    void usersLogInByEveryEnabledMechanism() throws Exception {
        try (Cluster cluster = withUsers(Security.SCRAM_SHA_512)
                .config("sasl.enabled.mechanisms", "SCRAM-SHA-512, SCRAM-SHA-256, PLAIN, OAUTHBEARER")
                .start()) {
            Map<String, String> before = cluster.clientConfig("ann", Security.SCRAM_SHA_256);
            cluster.users().changePassword("ann", "new-secret");

            for (Security way :
                    new Security[] {Security.SCRAM_SHA_512, Security.SCRAM_SHA_256, Security.PLAIN, Security.OAUTHBEARER
                    }) {
                assertThat(cluster.clientConfig("ann", way)).containsEntry("sasl.mechanism", way.mechanism());
                assertThat(userOf(cluster.clientConfig("ann", way))).isEqualTo("ann");
            }
            assertThatThrownBy(() -> userOf(before)).hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void eachListenerHasItsProtocolAndMechanisms() throws Exception {
        try (Cluster cluster = withUsers(Security.PLAIN)
                .listeners("OUTSIDE")
                .config("listener.security.protocol.map", "OUTSIDE:SASL_SSL")
                .config("listener.name.outside.sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .start()) {
            Map<String, String> outside = cluster.clientConfig("ann", Security.SCRAM_SHA_256_TLS);

            assertThat(outside).containsEntry("bootstrap.servers", cluster.bootstrapServers("OUTSIDE"));
            assertThat(userOf(outside)).isEqualTo("ann");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clientConfig("ann", Security.PLAIN_TLS))
                    .withMessageEndingWith("Add PLAIN to the config sasl.enabled.mechanisms");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> cluster.clientConfig("ann", Security.NONE))
                    .withMessageEndingWith("Add PLAINTEXT://:0 to the config listeners");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PKCS12", "JKS", "PEM"})
    void clientsGetTheirStoresAsFiles(String type) throws Exception {
        Map<String, String> settings;
        try (Cluster cluster = withUsers(Security.MUTUAL_TLS)
                .config("tidemark.client.stores", type)
                .start()) {
            settings = cluster.clientConfig("ann");

            assertThat(settings)
                    .containsEntry("ssl.truststore.type", type)
                    .doesNotContainKeys("ssl.keystore.key", "ssl.truststore.certificates");
            assertThat(userOf(settings)).isEqualTo("ann");
            assertThat(userOf(cluster.clientConfig("bob"))).isEqualTo("bob");
        }
        assertThat(Path.of(Objects.requireNonNull(settings.get("ssl.keystore.location"))))
                .doesNotExist();
    }

    private static Cluster.Builder withUsers(Security security) {
        Cluster.Builder builder =
                Cluster.builder().security(security).user("ann").user("bob");
        for (String user : new String[] {"ann", "bob", "ANONYMOUS"}) {
            builder.topic(user).allow(user, ResourceType.TOPIC, user, AclOperation.DESCRIBE);
        }
        return builder;
    }

    private static String userOf(Map<String, String> settings) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(new HashMap<>(settings))) {
            return String.join(",", admin.listTopics().names().get());
        }
    }
}
