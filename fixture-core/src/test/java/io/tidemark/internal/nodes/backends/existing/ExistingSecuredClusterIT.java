package io.tidemark.internal.nodes.backends.existing;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tidemark.Cluster;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import io.tidemark.internal.nodes.connection.NodeConnection;
import io.tidemark.security.Security;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Connects to running clusters whose listeners need TLS or a login. */
@Timeout(120)
class ExistingSecuredClusterIT {
    private static Cluster.Builder server(Security security) {
        return Cluster.builder().backend(BackendType.IN_JVM).security(security);
    }

    private static void writeAndCheck(Cluster server) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .bootstrapServers(server.bootstrapServers(), server.clientConfig())
                .topic("orders")
                .start()) {
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            producer.send(new ProducerRecord<>("orders", "order-1")).get();

            assertThat(cluster.partition("orders", 0)).eventually().hasHighWatermark(1);
            assertThat(cluster.topic("orders")).hasValues("order-1");
        }
        assertThat(server.topic("orders")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource(names = {"TLS", "MUTUAL_TLS", "PLAIN_TLS", "SCRAM_SHA_256", "SCRAM_SHA_512_TLS", "OAUTHBEARER"})
    void assertionsAndClientsConnectWithTheSettingsOfClients(Security security) throws Exception {
        try (Cluster server = server(security).start()) {
            writeAndCheck(server);
        }
    }

    /** Sessions after a login end after {@code connections.max.reauth.ms} (KIP-368). */
    @Test
    void aConnectionWhoseSessionEndsIsReplaced() throws Exception {
        try (Cluster server = server(Security.NONE).start()) {
            List<String> opened = new ArrayList<>();
            NodeClient.Connector connector = (address, timeoutMs) -> {
                opened.add(address);
                NodeConnection connection = NodeConnection.open(address, timeoutMs);
                connection.endSessionAfter(opened.size() == 1 ? 0 : 3_600_000);
                return connection;
            };
            try (NodeClient client = new NodeClient(server.bootstrapServers(), connector)) {
                client.ask(new MetadataRequest());
                client.ask(new MetadataRequest());
                client.ask(new MetadataRequest());
            }
            assertThat(opened).hasSize(2);
        }
    }

    @Test
    void aWrongPasswordIsNamed() {
        try (Cluster server = server(Security.PLAIN).start()) {
            Map<String, String> settings = new HashMap<>(server.clientConfig());
            settings.computeIfPresent(
                    "sasl.jaas.config", (name, login) -> login.replace("password=\"", "password=\"x"));

            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> Cluster.builder()
                            .bootstrapServers(server.bootstrapServers(), settings)
                            .start())
                    .withMessageContaining("the login by PLAIN has failed");
        }
    }

    @Test
    void aListenerWithTlsIsNamedIfTheSettingsAreMissing() {
        try (Cluster server = server(Security.TLS).start()) {
            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> Cluster.builder()
                            .bootstrapServers(server.bootstrapServers())
                            .start())
                    .withMessageContaining("If its listener needs TLS or a login, name the settings of clients");
        }
    }

    @Test
    void aCertificateThatIsNotTrustedIsNamed() {
        try (Cluster server = server(Security.TLS).start()) {
            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> Cluster.builder()
                            .bootstrapServers(server.bootstrapServers(), Map.of("security.protocol", "SSL"))
                            .start())
                    .withMessageContaining("TLS has failed");
        }
    }

    @Test
    void refusesLoginsThatNeedClassesOfKafkasClients() {
        assertThatExceptionOfType(InvalidConfigException.class)
                .isThrownBy(() -> ClientSecurity.of(Map.of("security.protocol", "SASL_SSL")))
                .withMessageContaining("sasl.mechanism is [GSSAPI]");
        assertThatExceptionOfType(InvalidConfigException.class)
                .isThrownBy(() -> ClientSecurity.of(Map.of("sasl.login.callback.handler.class", "org.example.Login")))
                .withMessageContaining("org.example.Login");
        assertThatExceptionOfType(InvalidConfigException.class)
                .isThrownBy(() -> ClientSecurity.of(Map.of("security.protocol", "TLS")))
                .withMessageContaining("expected one of");
    }

    @Test
    void theSettingsOfAWholeRunAreInAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("client.properties"), "security.protocol=SSL\n");

        assertThat(ExistingClusterBackend.clientConfigIn(file.toString()))
                .containsExactly(Map.entry("security.protocol", "SSL"));
        assertThat(ExistingClusterBackend.clientConfigIn("")).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExistingClusterBackend.clientConfigIn(file + ".lost"))
                .withMessageContaining("client.properties.lost")
                .withMessageContaining("tidemark.client.config");
    }
}
