package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.schedule.FaultText;
import io.tidemark.evidence.Evidence;
import io.tidemark.internal.content.security.ServedCertificate;
import io.tidemark.security.Security;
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
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests faults of certificates and of the OAuth server, and the state after each heal. */
@Timeout(120)
class CertificateFaultIT {
    private static void connect(Cluster cluster) throws Exception {
        Map<String, Object> settings = new HashMap<>(cluster.clientConfig());
        try (Admin admin = Admin.create(settings)) {
            admin.describeCluster().nodes().get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void certificatesAreInvalidUntilTheHeal() throws Exception {
        try (Cluster cluster = Cluster.builder()
                        .brokers(2)
                        .security(Security.MUTUAL_TLS)
                        .start();
                Chaos chaos = Chaos.on(cluster)) {
            chaos.certificates().expire();
            assertThatThrownBy(() -> connect(cluster)).hasCauseInstanceOf(SslAuthenticationException.class);
            chaos.heal();
            connect(cluster);

            chaos.certificates().distrust();
            assertThatThrownBy(() -> connect(cluster)).hasCauseInstanceOf(SslAuthenticationException.class);
            assertThat(Evidence.of(cluster, "test", null).findings())
                    .contains("Brokers have a certificate that no client trusts")
                    .contains("A client at 127.0.0.1 may not connect to SSL: the TLS handshake has failed");
            chaos.heal();
            connect(cluster);

            cluster.certificates().renew();
            connect(cluster);
            assertThat(cluster.timeline().toString()).doesNotContain("PRIVATE KEY");
        }
    }

    @Test
    void onlyTheCertificateOfOneBrokerExpires() {
        try (Cluster cluster =
                        Cluster.builder().brokers(2).security(Security.TLS).start();
                Chaos chaos = Chaos.on(cluster)) {
            String valid = ServedCertificate.at(cluster.broker(1).address());
            assertThatThrownBy(() -> chaos.certificates().expireOn(9)).isInstanceOf(IllegalArgumentException.class);

            FaultText.parse("expireCertificate 2").inject(cluster, chaos);
            assertThat(ServedCertificate.at(cluster.broker(1).address())).isEqualTo(valid);
            assertThat(ServedCertificate.at(cluster.broker(2).address())).isNotEqualTo(valid);

            chaos.heal();
            assertThat(ServedCertificate.at(cluster.broker(2).address())).isEqualTo(valid);
        }
    }

    @Test
    void noTokensAreIssuedUntilTheHeal() throws Exception {
        try (Cluster cluster =
                        Cluster.builder().security(Security.OAUTHBEARER_SIGNED).start();
                Chaos chaos = Chaos.on(cluster)) {
            connect(cluster);

            chaos.tokens().refuse();
            Map<String, Object> settings = new HashMap<>(cluster.clientConfig());
            settings.put("sasl.login.retry.backoff.ms", "10");
            settings.put("sasl.login.retry.backoff.max.ms", "50");
            assertThatThrownBy(() -> Admin.create(settings).close()).hasStackTraceContaining("503");

            chaos.heal();
            connect(cluster);
        }
    }

    @Test
    void clientsReconnectWithTheTokensThatTheyHaveWhileNoneAreIssued() throws Exception {
        TopicPartition orders = new TopicPartition("orders", 0);
        try (Cluster cluster = Cluster.builder()
                        .security(Security.OAUTHBEARER_SIGNED)
                        .topic("orders")
                        .start();
                Chaos chaos = Chaos.on(cluster);
                Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
                Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class)) {
            consumer.assign(List.of(orders));
            consumer.seekToBeginning(List.of(orders));
            producer.send(new ProducerRecord<>("orders", "book")).get(20, TimeUnit.SECONDS);
            assertThat(consumer.poll(Duration.ofSeconds(20))).hasSize(1);

            chaos.tokens().refuse();
            chaos.refuseConnections(1);
            chaos.acceptConnections(1);

            producer.send(new ProducerRecord<>("orders", "pen")).get(20, TimeUnit.SECONDS);
            assertThat(consumer.poll(Duration.ofSeconds(20))).hasSize(1);
        }
    }

    @Test
    void aClusterWithoutTlsHasNoCertificates() {
        try (Cluster cluster = Cluster.builder().start()) {
            assertThatThrownBy(cluster::certificates)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("Security.TLS");
            assertThatThrownBy(() -> cluster.tokens().refuse())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("OAUTHBEARER_SIGNED");
        }
    }
}
