package io.tidemark.internal.nodes.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.assertions.TidemarkAssertions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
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
        "create.topic.policy.class.name, io.tidemark.internal.nodes.plugins.EchoPolicy, refused.prefix is missing",
        "create.topic.policy.class.name, org.apache.kafka.server.policy.CreateTopicPolicy, a public constructor",
        "authorizer.class.name, com.example.Missing, but [com.example.Missing] is not on the class path",
        "authorizer.class.name, kafka.security.auth.SimpleAclAuthorizer, needs ZooKeeper",
        "principal.builder.class, io.tidemark.internal.nodes.plugins.TeamAuthorizer, does not implement",
        "group.share.assignors, io.tidemark.internal.nodes.plugins.EchoPolicy, ShareGroupPartitionAssignor"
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

    @Test
    void authorizerThatCannotGetReadyFailsTheStart() {
        assertThatThrownBy(() -> Cluster.builder()
                        .config("authorizer.class.name", NeverReady.class.getName())
                        .start()
                        .close())
                .hasMessageContainingAll(NeverReady.class.getName(), "no directory");
    }

    public static final class NeverReady extends TeamAuthorizer {
        @Override
        public Map<Endpoint, CompletableFuture<Void>> start(AuthorizerServerInfo server) {
            return Map.of(server.interBrokerEndpoint(), CompletableFuture.runAsync(() -> {
                throw new IllegalStateException("no directory");
            }));
        }
    }

    @Test
    void nodesReplicateAndTheClusterIsResetWhateverThePluginsSay() {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .config("authorizer.class.name", Broken.class.getName())
                .config("principal.builder.class", BrokenPrincipals.class.getName())
                .topic("orders")
                .start()) {
            cluster.broker(2).kill();
            cluster.broker(2).restart();
            TidemarkAssertions.assertThat(cluster.partition("orders", 0))
                    .eventually()
                    .hasIsr(1, 2);

            cluster.reset();
            assertThat(cluster.topics()).containsExactly("orders");
        }
    }

    public static final class Broken extends TeamAuthorizer {
        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext client, List<Action> actions) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<AclBinding> acls(AclBindingFilter filter) {
            throw new UnsupportedOperationException();
        }
    }

    public static final class BrokenPrincipals extends TeamPrincipals {
        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            throw new UnsupportedOperationException();
        }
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
