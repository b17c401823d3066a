package io.tidemark.registry;

import static io.tidemark.registry.Schemas.WITH_DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.security.Security;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RegistrySecurityIT {
    @Test
    void basicLoginNeedsAUserAndItsPassword() {
        SecuredRegistrySpec spec = SchemaRegistry.spec()
                .security(Security.PLAIN)
                .user("billing", "a:b")
                .user("shop", "s");
        try (Cluster cluster = Cluster.builder().service(spec).start()) {
            assertThat(cluster.clientConfig())
                    .containsEntry("basic.auth.credentials.source", "USER_INFO")
                    .containsEntry("basic.auth.user.info", "billing:a:b");

            assertThat(subjects(cluster, basic("billing:a:b")).text()).isEqualTo("[]");
            assertThat(subjects(cluster, basic("shop:s")).text()).isEqualTo("[]");
            for (String wrong : List.of("", "Bearer s", "Basic %", basic("shop"), basic("billing:s"))) {
                subjects(cluster, wrong).hasError(401, "Unauthorized");
            }
            assertThat(cluster.describe()).contains("with 401").doesNotContain("a:b");
        }
    }

    @Test
    void bearerLoginNeedsAToken() {
        try (Cluster cluster = Cluster.builder()
                .service(SchemaRegistry.spec().security(Security.OAUTHBEARER).token("t1"))
                .start()) {
            assertThat(cluster.clientConfig())
                    .containsEntry("bearer.auth.credentials.source", "STATIC_TOKEN")
                    .containsEntry("bearer.auth.token", "t1");

            assertThat(subjects(cluster, "bearer t1").text()).isEqualTo("[]");
            subjects(cluster, "Bearer test-token").hasError(401, "token is wrong");
        }
    }

    @Test
    void signedTokenComesFromTheServerOfTheCluster() {
        try (Cluster cluster = Cluster.builder()
                .security(Security.OAUTHBEARER_SIGNED)
                .service(SchemaRegistry.spec().security(Security.OAUTHBEARER_SIGNED))
                .start()) {
            String token = new Rest(cluster.clientConfig().get("sasl.oauthbearer.token.endpoint.url"))
                    .send("POST ?", "grant_type=client_credentials&client_id=test&client_secret=test-secret")
                    .at("/access_token")
                    .asText();

            assertThat(subjects(cluster, "Bearer " + token).text()).isEqualTo("[]");
            String forever =
                    Base64.getUrlEncoder().encodeToString("{\"exp\":99999999999}".getBytes(StandardCharsets.UTF_8));
            subjects(cluster, "Bearer " + token.replaceFirst("\\..*\\.", "." + forever + "."))
                    .hasError(401);
            subjects(cluster, "Bearer a.b.c").hasError(401);
        }
    }

    @Test
    @KafkaCluster(schemaRegistrySecurity = Security.PLAIN_TLS)
    void injectedSerdeLogsInOverTls(
            Cluster cluster, SchemaRegistry registry, @Topic String topic, Producer<String, GenericRecord> producer)
            throws Exception {
        GenericRecord order = new GenericRecordBuilder(new Schema.Parser().parse(WITH_DEFAULT.text())).build();

        producer.send(new ProducerRecord<>(topic, order)).get();

        assertThat(registry.subject(topic + "-value")).hasVersions(1);
        assertThat(registry.url()).startsWith("https://");
        Rest rest = new Rest(registry.url());
        assertThatThrownBy(() -> rest.send("GET /subjects")).hasCauseInstanceOf(SSLException.class);
        SSLContext trust = trusting(cluster.clientConfig().get("schema.registry.ssl.truststore.certificates"));
        rest.send(
                        "GET /subjects",
                        new byte[0],
                        http -> ((HttpsURLConnection) http).setSSLSocketFactory(trust.getSocketFactory()))
                .hasError(401);
    }

    @Test
    void impossibleSecurityIsRefused() {
        RegistrySpec spec = SchemaRegistry.spec();

        assertThatThrownBy(() -> spec.security(Security.SCRAM_SHA_256)).hasMessageContaining("PLAIN for a basic login");
        assertThatThrownBy(() -> spec.security(Security.TLS).user("a", "b")).hasMessageContaining("has no users");
        assertThatThrownBy(() -> spec.security(Security.OAUTHBEARER).token("a b"))
                .hasMessageContaining("spaces");
        assertThatThrownBy(() -> Cluster.builder()
                        .service(spec.security(Security.OAUTHBEARER_SIGNED))
                        .start())
                .hasMessageContaining("no OAuth server");
        assertThat(spec.security(Security.PLAIN).user("a", "secret").toString())
                .doesNotContain("secret")
                .isEqualTo(spec.security(Security.PLAIN).user("a", "secret").toString())
                .isNotEqualTo(spec.security(Security.PLAIN).user("a", "other").toString());
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    private static Rest.Reply subjects(Cluster cluster, String authorization) {
        return new Rest(cluster.clientConfig().get("schema.registry.url")).send("GET /subjects", new byte[0], http -> {
            if (!authorization.isEmpty()) {
                http.setRequestProperty("Authorization", authorization);
            }
        });
    }

    private static SSLContext trusting(String pem) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "authority",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
