package io.tidemark.internal.nodes.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.security.Security;
import io.tidemark.settings.BackendType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Authorizers and principal builders get the same input, and have the same effect, in Tidemark's nodes and in Apache Kafka. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SecurityPluginContract {
    private Cluster cluster;

    abstract BackendType backend();

    private Cluster.Builder withTeams(Security security) {
        return Cluster.builder()
                .backend(backend())
                .startTimeout(Duration.ofMinutes(2))
                .security(security)
                .user("shop-ann")
                .user("ops-bob")
                .config("principal.builder.class", TeamPrincipals.class.getName())
                .config("authorizer.class.name", TeamAuthorizer.class.getName())
                .config("tidemark.plugin.managing.team", "ops");
    }

    @BeforeAll
    void startCluster() {
        cluster = withTeams(Security.PLAIN)
                .user("loner")
                .topic("shop.orders")
                .topic("salaries")
                .start();
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    private static Admin adminOf(Cluster cluster, String user, String clientId) {
        Map<String, Object> settings = new HashMap<>(cluster.clientConfig(user));
        settings.put("client.id", clientId);
        return cluster.clients().admin(settings);
    }

    @Test
    void authorizerOnABrokerDecidesByTheBuildersObject() throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("shop.orders", "30")).get();
        assertThatThrownBy(() ->
                        producer.send(new ProducerRecord<>("salaries", "30")).get())
                .hasCauseInstanceOf(TopicAuthorizationException.class);

        Consumer<String, String> consumer = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of("group.id", "shop.billing", "auto.offset.reset", "earliest"));
        consumer.subscribe(List.of("shop.orders"));
        List<String> values = new ArrayList<>();
        Awaitility.await("the order")
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                    return values.contains("30");
                });
        assertThat(cluster.clients().admin().listTopics().names().get())
                .contains("shop.orders")
                .doesNotContain("salaries");
    }

    @Test
    void authorizerOnAControllerDecidesByTheSerializedPrincipal() throws Exception {
        var results = cluster.clients()
                .admin()
                .createTopics(List.of(new NewTopic("shop.bills", 1, (short) 1), new NewTopic("ops.logs", 1, (short) 1)))
                .values();

        results.get("shop.bills").get();
        assertThatThrownBy(results.get("ops.logs")::get).hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void authorizerAnswersTheRequestsForItsAcls() throws Exception {
        Admin manager = adminOf(cluster, "ops-bob", "console");

        manager.createAcls(List.of(TeamAuthorizer.ACL)).all().get();
        assertThat(manager.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(TeamAuthorizer.ACL);
        assertThat(manager.describeAcls(otherAcl().toFilter()).values().get()).isEmpty();
        assertThat(manager.deleteAcls(List.of(
                                TeamAuthorizer.ACL.toFilter(), otherAcl().toFilter()))
                        .all()
                        .get())
                .containsExactly(TeamAuthorizer.ACL);
        assertSeen(manager, "SASL_PLAINTEXT 127.0.0.1 PLAIN");
        assertThatThrownBy(cluster.clients()
                        .admin()
                        .describeAcls(AclBindingFilter.ANY)
                        .values()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    private static AclBinding otherAcl() {
        return new AclBinding(
                new ResourcePattern(org.apache.kafka.common.resource.ResourceType.GROUP, "other", PatternType.LITERAL),
                TeamAuthorizer.ACL.entry());
    }

    private static void assertSeen(Admin manager, String connection) {
        assertThatThrownBy(manager.createAcls(List.of(otherAcl())).all()::get)
                .cause()
                .isInstanceOf(InvalidRequestException.class)
                .hasMessage("bob of ops by " + connection + ", request 30 from console on CONTROLLER");
    }

    @ParameterizedTest
    @CsvSource({
        "MUTUAL_TLS, SSL 127.0.0.1",
        "SCRAM_SHA_512_TLS, SASL_SSL 127.0.0.1 SCRAM-SHA-512 encrypted",
        "OAUTHBEARER, SASL_PLAINTEXT 127.0.0.1 OAUTHBEARER ops-bob 3 true []"
    })
    void builderSeesWhatTheClientHasPresented(Security security, String connection) {
        try (Cluster other = withTeams(security).combined(true).start()) {
            assertSeen(adminOf(other, "ops-bob", "console"), connection);
        }
    }

    @Test
    void exceptionOfAnAuthorizerFailsOnlyItsRequest() throws Exception {
        Admin admin = cluster.clients().admin();

        assertThatThrownBy(admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "crash")))
                        .all()::get)
                .hasCauseInstanceOf(UnknownServerException.class);
        assertThatThrownBy(admin.createTopics(List.of(new NewTopic("crash", 1, (short) 1)))
                        .all()::get)
                .hasCauseInstanceOf(UnknownServerException.class);
        assertThat(admin.listTopics().names().get()).contains("shop.orders");
    }

    @Test
    void exceptionOfABuilderKeepsOnlyItsClientOut() throws Exception {
        Admin loner = adminOf(cluster, "loner", "alone");

        assertThatThrownBy(
                        loner.listTopics(new ListTopicsOptions().timeoutMs(500)).names()::get)
                .hasCauseInstanceOf(TimeoutException.class);
        loner.close(Duration.ZERO);
        assertThat(cluster.clients().admin().listTopics().names().get()).contains("shop.orders");
    }

    @Test
    void subclassOfTheStandardAuthorizerFollowsTheAclsOfTheCluster() throws Exception {
        try (Cluster other = Cluster.builder()
                .backend(backend())
                .startTimeout(Duration.ofMinutes(2))
                .combined(true)
                .security(Security.PLAIN)
                .user("ann")
                .user("root")
                .config("super.users", "User:root")
                .config("authorizer.class.name", LockingAuthorizer.class.getName())
                .allow("ann", ResourceType.TOPIC, "orders", AclOperation.DESCRIBE)
                .topic("orders")
                .topic("bills")
                .start()) {
            assertThat(topicsOf(other, "ann", "any")).containsExactly("orders");
            assertThat(topicsOf(other, "ann", "locked")).isEmpty();
            assertThat(topicsOf(other, "root", "any")).containsExactly("bills", "orders");
            assertThat(topicsOf(other, "root", "locked")).isEmpty();

            other.access().revoke("ann");
            other.access().allow("ann", AclOperation.DESCRIBE).onTopic("bills");
            assertThat(topicsOf(other, "ann", "any")).containsExactly("bills");
        }
    }

    private static List<String> topicsOf(Cluster cluster, String user, String clientId) throws Exception {
        return adminOf(cluster, user, clientId).listTopics().names().get().stream()
                .sorted()
                .toList();
    }
}
