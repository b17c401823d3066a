package io.tidemark.samples;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.security.Security;
import io.tidemark.settings.BackendType;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code backends.md} says about a running cluster. */
class DocsRunningClusterIT {
    @Test
    void aTestUsesAClusterThatAlreadyRuns() throws Exception {
        try (Cluster running = Cluster.builder().backend(BackendType.IN_JVM).start()) {
            String address = running.bootstrapServers();
            try (Cluster cluster = Cluster.builder()
                    .bootstrapServers(address) // for example "kafka.test:9092"
                    .topic("orders")
                    .start()) {
                Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
                producer.send(new ProducerRecord<>("orders", "order-1")).get();

                assertThat(cluster.topic("orders")).hasValues("order-1");
            }
            assertThat(running.topic("orders")).doesNotExist();
        }
    }

    @Test
    void aTestLogsInToAClusterThatAlreadyRuns(@TempDir Path folder) throws Exception {
        try (Cluster running = Cluster.builder()
                .backend(BackendType.IN_JVM)
                .security(Security.SCRAM_SHA_512_TLS)
                .start()) {
            String address = running.bootstrapServers();
            String login = running.clientConfig().get("sasl.jaas.config");
            String truststore = truststore(running, folder.resolve("truststore.p12"));
            Map<String, String> settings = new HashMap<>();
            settings.put("security.protocol", "SASL_SSL");
            settings.put("ssl.truststore.location", truststore);
            settings.put("ssl.truststore.password", "changeit");
            settings.put("sasl.mechanism", "SCRAM-SHA-512");
            settings.put("sasl.jaas.config", login);
            try (Cluster cluster =
                    Cluster.builder().bootstrapServers(address, settings).start()) {
                assertThat(cluster).hasRunningNodes(1, 1001);
            }
        }
    }

    /** Writes the certificate that the clients of a cluster trust to a file with the password {@code changeit}. */
    private static String truststore(Cluster cluster, Path file) throws Exception {
        String certificate = cluster.clientConfig().get("ssl.truststore.certificates");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(certificate.getBytes(StandardCharsets.UTF_8))));
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "changeit".toCharArray());
        }
        return file.toString();
    }
}
