package io.tidemark.broker;

import static io.tidemark.broker.Keytool.PASSWORD;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class TlsIT {
    @TempDir
    static Path stores;

    private static Path serverKeys;
    private static Path serverTrust;
    private static Path clientKeys;
    private static Path clientTrust;

    @TempDir
    Path folder;

    @BeforeAll
    static void createStores() throws Exception {
        serverKeys = Keytool.keyStore(stores, "server", "CN=broker");
        clientKeys = Keytool.keyStore(stores, "client", "CN=Billing,OU=Shop");
        serverTrust = Keytool.trustStore(stores, "client-ca", clientKeys);
        clientTrust = Keytool.trustStore(stores, "server-ca", serverKeys);
    }

    private static Map<String, String> server(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "ssl.keystore.type",
                "PKCS12",
                "ssl.keystore.location",
                serverKeys.toString(),
                "ssl.keystore.password",
                PASSWORD));
        settings.putAll(more);
        return settings;
    }

    private static Map<String, String> mutual(String clientAuth) {
        return server(Map.of(
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.location",
                serverTrust.toString(),
                "ssl.truststore.password",
                PASSWORD,
                "ssl.client.auth",
                clientAuth,
                "ssl.principal.mapping.rules",
                "RULE:^CN=([^,]+),.*$/$1/L,DEFAULT"));
    }

    private static Map<String, String> client() {
        return Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.location",
                clientTrust.toString(),
                "ssl.truststore.password",
                PASSWORD);
    }

    private static Map<String, String> clientWithCertificate() {
        Map<String, String> settings = new HashMap<>(client());
        settings.put("ssl.keystore.type", "PKCS12");
        settings.put("ssl.keystore.location", clientKeys.toString());
        settings.put("ssl.keystore.password", PASSWORD);
        return settings;
    }

    @Test
    void largeRecordsAreReadOverTls() throws Exception {
        try (SecuredNode node = SecuredNode.start(folder, "SSL", server(Map.of()))) {
            List<String> sent = new ArrayList<>();
            try (KafkaProducer<String, String> producer = node.producer(client())) {
                for (int i = 0; i < 20; i++) {
                    String value = Integer.toString(i).repeat(300_000);
                    sent.add(value);
                    producer.send(new ProducerRecord<>("orders", value)).get(30, SECONDS);
                }
            }

            assertThat(read(node, client(), sent.size())).isEqualTo(sent);
        }
    }

    private static List<String> read(SecuredNode node, Map<String, String> settings, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = node.consumer(settings)) {
            consumer.subscribe(List.of("orders"));
            await("all records are read").atMost(30, SECONDS).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
        }
        return values;
    }

    @Test
    void onlyClientsWithATrustedCertificateConnectIfItIsRequired() throws Exception {
        try (SecuredNode node = SecuredNode.start(folder, "SSL", mutual("required"))) {
            try (Admin admin = node.admin(clientWithCertificate())) {
                assertThat(admin.describeCluster().nodes().get(30, SECONDS)).hasSize(1);
            }
            try (Admin admin = node.admin(client())) {
                assertThatThrownBy(() -> admin.describeCluster().nodes().get(30, SECONDS))
                        .isInstanceOf(ExecutionException.class)
                        .hasCauseInstanceOf(SslAuthenticationException.class);
            }
        }
    }

    @Test
    void acceptsKeysAndCertificatesInPemFormat() throws Exception {
        String chain = Files.readString(stores.resolve("server-ca.pem"));
        Map<String, String> pem = Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.certificate.chain",
                chain,
                "ssl.keystore.key",
                Keytool.privateKey(serverKeys));
        try (SecuredNode node = SecuredNode.start(folder, "SSL", pem);
                Admin admin = node.admin(client())) {
            assertThat(admin.describeCluster().nodes().get(30, SECONDS)).hasSize(1);
        }
    }

    @Test
    void aWrongKeystorePasswordFailsTheStartAndIsNotShown() {
        Map<String, String> wrong = server(Map.of("ssl.keystore.password", "not-the-password"));

        assertThatThrownBy(() -> SecuredNode.start(folder, "SSL", wrong))
                .hasCauseInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("keystore")
                .hasMessageContaining(serverKeys.toString())
                .hasMessageNotContaining("not-the-password");
    }

    @Test
    void aListenerWithoutKeystoreFailsTheStart() {
        assertThatThrownBy(() -> SecuredNode.start(folder, "SSL", Map.of()))
                .hasMessageContaining("CLIENTS:SSL")
                .hasMessageContaining("set ssl.keystore.location");
    }

    @Test
    void aPlaintextClientIsDisconnectedAndDelaysNoOther() throws Exception {
        try (SecuredNode node = SecuredNode.start(folder, "SSL", server(Map.of()));
                Socket stuck = new Socket("127.0.0.1", node.port());
                Socket plaintext = new Socket("127.0.0.1", node.port());
                Admin admin = node.admin(client())) {
            // The start of a TLS handshake that does not continue.
            stuck.getOutputStream().write(new byte[] {22, 3, 1});
            OutputStream out = plaintext.getOutputStream();
            out.write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            out.flush();

            assertThat(admin.describeCluster().nodes().get(30, SECONDS)).hasSize(1);
            await("the connection is closed").atMost(30, SECONDS).until(() -> isClosed(plaintext));
        }
    }

    @Test
    void aHandshakeThatDoesNotEndIsClosedAsIdle() throws Exception {
        try (SecuredNode node = SecuredNode.start(folder, "SSL", server(Map.of("connections.max.idle.ms", "500")));
                Socket slow = new Socket("127.0.0.1", node.port())) {
            slow.setSoTimeout(1);
            // The header of a TLS record of 16 KiB, whose bytes arrive one at a time.
            slow.getOutputStream().write(new byte[] {22, 3, 1, 64, 0});

            await("the connection is closed").atMost(30, SECONDS).until(() -> isClosedAfterAnotherByte(slow));
        }
    }

    private static boolean isClosedAfterAnotherByte(Socket socket) {
        try {
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    @Test
    void aRequestOfAClientThatNoRuleMapsIsNotServed() throws Exception {
        Map<String, String> settings = new HashMap<>(mutual("required"));
        settings.put("ssl.principal.mapping.rules", "RULE:^CN=admin$/admin/");
        CreateTopicsRequest request = new CreateTopicsRequest().setTimeoutMs(10_000);
        request.topics()
                .add(new CreateTopicsRequest.CreatableTopic()
                        .setName("refused")
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));
        try (SecuredNode node = SecuredNode.start(folder, "SSL", settings);
                Admin admin = node.admin();
                HoldingSocket socket = new HoldingSocket(node.port());
                SSLSocket client = (SSLSocket)
                        clientContext().getSocketFactory().createSocket(socket, "localhost", node.port(), true)) {
            client.startHandshake();
            client.getOutputStream().write(RawClient.wire(ApiKey.CREATE_TOPICS, 5, request));
            // The node receives the request together with the end of the handshake.
            socket.release();
            await("the connection is closed").atMost(30, SECONDS).until(() -> isClosed(client));

            admin.createTopics(List.of(new NewTopic("later", 1, (short) 1)))
                    .all()
                    .get(30, SECONDS);
            await("the later topic is listed")
                    .atMost(30, SECONDS)
                    .until(() -> topics(admin).contains("later"));
            assertThat(topics(admin)).doesNotContain("refused");
        }
    }

    private static Set<String> topics(Admin admin) throws Exception {
        return admin.listTopics().names().get(30, SECONDS);
    }

    private static boolean isClosed(Socket client) {
        try {
            return client.getInputStream().read() < 0;
        } catch (IOException e) {
            return true;
        }
    }

    private static SSLContext clientContext() throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(clientKeys.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(clientTrust.toFile(), PASSWORD.toCharArray()));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    /** Sends the first message at once, and holds back all others until they are released together. */
    private static final class HoldingSocket extends Socket {
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();
        private boolean hasSent;

        HoldingSocket(int port) throws IOException {
            super("127.0.0.1", port);
        }

        void release() throws IOException {
            super.getOutputStream().write(held.toByteArray());
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            OutputStream sent = super.getOutputStream();
            return new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    write(new byte[] {(byte) value}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int start, int length) throws IOException {
                    (hasSent ? held : sent).write(bytes, start, length);
                    hasSent = true;
                }
            };
        }
    }
}
