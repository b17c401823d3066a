package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeDelegationTokenOptions;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.DelegationTokenAuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenDisabledException;
import org.apache.kafka.common.errors.DelegationTokenOwnerMismatchException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests delegation tokens with Kafka's own clients. */
@Timeout(120)
class DelegationTokenIT {
    private static final String MODULES = "org.apache.kafka.common.security.";

    @TempDir
    Path folder;

    private SecuredNode start(Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "sasl.enabled.mechanisms",
                "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                SecuredNode.PREFIX + "plain.sasl.jaas.config",
                MODULES + "plain.PlainLoginModule required user_admin=admin user_alice=alice user_bob=bob;",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:admin",
                "delegation.token.secret.key",
                "key"));
        settings.putAll(more);
        return SecuredNode.start(folder, "SASL_PLAINTEXT", settings);
    }

    private static Map<String, String> user(String name) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                MODULES + "plain.PlainLoginModule required username=" + name + " password=" + name + ";");
    }

    private static Map<String, String> login(DelegationToken token, String mechanism) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                MODULES + "scram.ScramLoginModule required username=\""
                        + token.tokenInfo().tokenId() + "\" password=\"" + token.hmacAsBase64String()
                        + "\" tokenauth=true;");
    }

    private static DelegationToken create(Admin admin, CreateDelegationTokenOptions options) throws Exception {
        return admin.createDelegationToken(options).delegationToken().get(30, SECONDS);
    }

    private static void assertRefuses(SecuredNode node, Map<String, String> login) {
        try (Admin admin = node.admin(login)) {
            assertThatThrownBy(() -> admin.describeCluster().nodes().get(30, SECONDS))
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void aClientWithATokenHasTheRightsOfItsOwnerUntilTheTokenIsRemoved() throws Exception {
        try (SecuredNode node = start(Map.of());
                Admin admin = node.admin(user("admin"));
                Admin alice = node.admin(user("alice"))) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                            new AccessControlEntry("User:alice", "*", AclOperation.CREATE, AclPermissionType.ALLOW))))
                    .all()
                    .get(30, SECONDS);
            DelegationToken token = create(alice, new CreateDelegationTokenOptions());

            try (Admin withToken = node.admin(login(token, "SCRAM-SHA-512"))) {
                withToken
                        .createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                        .all()
                        .get(30, SECONDS);
                assertThatThrownBy(() -> withToken
                                .createTopics(List.of(new NewTopic("salaries", 1, (short) 1)))
                                .all()
                                .get(30, SECONDS))
                        .hasCauseInstanceOf(TopicAuthorizationException.class);
                assertThatThrownBy(() -> create(withToken, new CreateDelegationTokenOptions()))
                        .hasCauseInstanceOf(UnsupportedByAuthenticationException.class);
            }

            alice.expireDelegationToken(token.hmac(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(-1))
                    .expiryTimestamp()
                    .get(30, SECONDS);
            assertRefuses(node, login(token, "SCRAM-SHA-512"));
        }
    }

    @Test
    void onlyOwnersAndRenewersSeeAndRenewATokenWithoutARight() throws Exception {
        try (SecuredNode node = start(Map.of());
                Admin admin = node.admin(user("admin"));
                Admin alice = node.admin(user("alice"));
                Admin bob = node.admin(user("bob"))) {
            DelegationToken own = create(alice, new CreateDelegationTokenOptions());
            DelegationToken shared = create(
                    alice,
                    new CreateDelegationTokenOptions()
                            .maxLifetimeMs(Long.MAX_VALUE)
                            .renewers(List.of(new KafkaPrincipal("User", "bob"))));

            assertThat(shared.tokenInfo().maxTimestamp() - shared.tokenInfo().issueTimestamp())
                    .isEqualTo(Duration.ofDays(7).toMillis());
            assertThat(bob.describeDelegationToken().delegationTokens().get(30, SECONDS))
                    .containsExactly(shared);
            assertThat(alice.describeDelegationToken().delegationTokens().get(30, SECONDS))
                    .containsExactlyInAnyOrder(own, shared);
            assertThat(admin.describeDelegationToken(new DescribeDelegationTokenOptions()
                                    .owners(List.of(new KafkaPrincipal("User", "bob"))))
                            .delegationTokens()
                            .get(30, SECONDS))
                    .containsExactly(shared);
            assertThat(bob.renewDelegationToken(shared.hmac()).expiryTimestamp().get(30, SECONDS))
                    .isPositive();
            assertThatThrownBy(() -> bob.renewDelegationToken(own.hmac())
                            .expiryTimestamp()
                            .get(30, SECONDS))
                    .hasCauseInstanceOf(DelegationTokenOwnerMismatchException.class);
        }
    }

    @Test
    void aTokenForAnotherUserNeedsTheRightToCreateIt() throws Exception {
        CreateDelegationTokenOptions forBob =
                new CreateDelegationTokenOptions().owner(new KafkaPrincipal("User", "bob"));
        try (SecuredNode node = start(Map.of());
                Admin admin = node.admin(user("admin"));
                Admin alice = node.admin(user("alice"))) {
            assertThatThrownBy(() -> create(alice, forBob))
                    .hasCauseInstanceOf(DelegationTokenAuthorizationException.class);

            DelegationToken token = create(admin, forBob);
            assertThat(token.tokenInfo().ownerAsString()).isEqualTo("User:bob");
            assertThat(token.tokenInfo().tokenRequesterAsString()).isEqualTo("User:admin");
        }
    }

    @Test
    void aTokenExpiresWhenATestAdvancesTheClock() throws Exception {
        try (SecuredNode node = start(Map.of());
                Admin alice = node.admin(user("alice"))) {
            DelegationToken token = create(alice, new CreateDelegationTokenOptions());
            try (Admin withToken = node.admin(login(token, "SCRAM-SHA-256"))) {
                assertThat(withToken.describeCluster().nodes().get(30, SECONDS)).hasSize(1);
            }

            node.clock.advance(Duration.ofHours(25).toMillis());

            await("the token is removed")
                    .atMost(30, SECONDS)
                    .until(() -> alice.describeDelegationToken()
                            .delegationTokens()
                            .get(30, SECONDS)
                            .isEmpty());
            assertRefuses(node, login(token, "SCRAM-SHA-256"));
        }
    }

    @Test
    void aConnectionWithoutLoginGetsNoToken() throws Exception {
        try (SecuredNode node = start(Map.of());
                Admin anonymous = node.admin()) {
            assertThatThrownBy(() -> create(anonymous, new CreateDelegationTokenOptions()))
                    .hasCauseInstanceOf(UnsupportedByAuthenticationException.class);
        }
    }

    @Test
    void withoutASecretKeyThereAreNoTokens() throws Exception {
        try (SecuredNode node = start(Map.of("delegation.token.secret.key", ""));
                Admin alice = node.admin(user("alice"))) {
            assertThatThrownBy(() -> create(alice, new CreateDelegationTokenOptions()))
                    .hasCauseInstanceOf(DelegationTokenDisabledException.class);
            assertThatThrownBy(() ->
                            alice.describeDelegationToken().delegationTokens().get(30, SECONDS))
                    .hasCauseInstanceOf(DelegationTokenDisabledException.class);
        }
    }
}
