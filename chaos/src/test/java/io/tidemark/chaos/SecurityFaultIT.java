package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.evidence.Evidence;
import io.tidemark.security.Security;
import io.tidemark.state.TimelineEvent.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests faults of users, rights and quotas, and the state after each heal. */
@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD) // the tests change the same users
class SecurityFaultIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private static Cluster cluster;

    @TempDir
    Path folder;

    @BeforeAll
    static void startCluster() {
        cluster = Cluster.builder()
                .brokers(2)
                .security(Security.SCRAM_SHA_512)
                .user("billing")
                .authorizer()
                .topic("orders")
                .start();
        cluster.access().allow("billing", AclOperation.READ, AclOperation.WRITE).onTopic("orders");
    }

    @AfterAll
    static void closeCluster() {
        cluster.close();
    }

    private static void logIn(Map<String, String> settings) throws Exception {
        try (Admin admin = Admin.create(new HashMap<>(settings))) {
            admin.describeCluster().nodes().get(SOON.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static void send(Producer<String, String> producer, int bytes) throws Exception {
        producer.send(new ProducerRecord<>("orders", "x".repeat(bytes))).get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    private static List<String> faultsOfBilling() {
        return cluster.timeline().stream()
                .filter(event -> event.kind() == Kind.FAULT && event.subject().equals("user billing"))
                .map(event -> event.text())
                .toList();
    }

    @Test
    void aChangedPasswordIsRefusedUntilTheHeal() throws Exception {
        Map<String, String> settings = cluster.clientConfig("billing");
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.users().changePassword("billing", "another-secret");

            assertThatThrownBy(() -> logIn(settings)).hasCauseInstanceOf(SaslAuthenticationException.class);
            assertThat(Evidence.of(cluster, "test", null).findings())
                    .contains("A client at 127.0.0.1 may not log in on SASL_PLAINTEXT: the password of user [billing]"
                            + " is wrong");

            chaos.heal();
            logIn(settings);
            assertThat(cluster.clientConfig("billing")).isEqualTo(settings);
            assertThat(faultsOfBilling()).contains("has another password", "undone: has another password");
        }
    }

    @Test
    void aDeletedUserCannotLogInUntilTheHeal() throws Exception {
        Map<String, String> settings = cluster.clientConfig("billing");
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.users().delete("billing");

            assertThatThrownBy(() -> logIn(settings)).hasCauseInstanceOf(SaslAuthenticationException.class);
            assertThat(Evidence.of(cluster, "test", null).findings()).contains("there is no user [billing]");
        }
        logIn(settings);
    }

    @Test
    void aRevokedRightStopsAConsumerUntilTheHeal() throws Exception {
        // The user has no right to a group, so an automatic commit would be refused too.
        Map<String, String> withoutCommits = Map.of("enable.auto.commit", "false");
        try (Chaos chaos = Chaos.on(cluster);
                Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
                Consumer<String, String> consumer =
                        cluster.clients().consumer(String.class, String.class, withoutCommits)) {
            send(producer, 1);
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            assertThat(consumer.poll(SOON).count()).isPositive();

            chaos.access().revoke("billing", AclOperation.READ).onTopic("orders");

            await("the consumer is refused")
                    .atMost(SOON)
                    .untilAsserted(() -> assertThatThrownBy(() -> consumer.poll(Duration.ofMillis(100)))
                            .isInstanceOf(TopicAuthorizationException.class));
            send(producer, 1);
            Path page = Evidence.of(cluster, "test", null).writeTo(folder);
            assertThat(Files.readString(page))
                    .contains("User:billing at 127.0.0.1 may not READ topic orders: no ACL allows it");

            chaos.heal();
            assertThat(consumer.poll(SOON).count()).isPositive();
        }
    }

    @Test
    void aRevocationWithoutEffectIsAnError() {
        try (Chaos chaos = Chaos.on(cluster)) {
            assertThatThrownBy(() ->
                            chaos.access().revoke("billing", AclOperation.ALTER).onTopic("orders"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("User:billing ALTER on topic orders")
                    .hasMessageContaining("User:billing WRITE on topic orders");
            assertThat(chaos.timeline()).isEmpty();
        }
    }

    @Test
    void aThrottledProducerIsDelayedUntilTheHeal() throws Exception {
        try (Chaos chaos = Chaos.on(cluster);
                Producer<String, String> producer = cluster.clients().producer(String.class, String.class)) {
            chaos.quotas().limit("billing", QuotaKey.PRODUCER_BYTE_RATE, 1_000);

            // A broker measures over ten seconds.
            send(producer, 11_000);
            assertThat(throttledMs(producer)).isPositive();

            chaos.heal();
            try (Producer<String, String> next = cluster.clients().producer(String.class, String.class)) {
                send(next, 100_000);
                assertThat(throttledMs(next)).isZero();
            }
            assertThat(faultsOfBilling()).contains("has the quota producer_byte_rate=1000.0");
        }
    }

    private static double throttledMs(Producer<String, String> producer) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("produce-throttle-time-max"))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .max()
                .orElseThrow();
    }
}
