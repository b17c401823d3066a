package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.MetadataRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the quotas for changes of topics and for new connections. A client may use the budget of 11 s at once, so a rate
 * of 1 allows 11 partitions or 10 connections.
 */
@Timeout(120)
class RateQuotaIT {
    @TempDir
    Path folder;

    private static void set(Admin admin, Map<String, String> entity, String key, Double value) throws Exception {
        ClientQuotaEntity quotaEntity = new ClientQuotaEntity(entity);
        admin.alterClientQuotas(List.of(
                        new ClientQuotaAlteration(quotaEntity, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all()
                .get(30, SECONDS);
        Map<ClientQuotaEntity, Map<String, Double>> expected =
                value == null ? Map.of() : Map.of(quotaEntity, Map.of(key, value));
        await("the broker has the quota")
                .atMost(30, SECONDS)
                .until(() -> admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get(30, SECONDS)
                        .equals(expected));
    }

    private static void create(Admin admin, String topic, int partitions, boolean waits) throws Exception {
        admin.createTopics(
                        List.of(new NewTopic(topic, partitions, (short) 1)),
                        new CreateTopicsOptions().retryOnQuotaViolation(waits))
                .all()
                .get(30, SECONDS);
    }

    @Test
    void aClientThatCreatesTooManyPartitionsHasToWait() throws Exception {
        try (SecuredNode node = SecuredNode.start(folder, "PLAINTEXT", Map.of());
                Admin admin = node.admin(Map.of());
                // After its refusal, this client itself waits for half a minute.
                Admin refused = node.admin(Map.of())) {
            set(admin, Map.of("user", "ANONYMOUS"), "controller_mutation_rate", 1.0);
            create(admin, "first", 41, false);

            assertThatThrownBy(() -> create(refused, "second", 1, false))
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            ThrottlingQuotaExceededException.class,
                            refusal -> assertThat(refusal.throttleTimeMs()).isBetween(1, 30_000));
            assertThat(admin.listTopics().names().get(30, SECONDS)).containsExactly("first");
            node.clock.advance(29_000);
            create(admin, "second", 1, true);

            set(admin, Map.of("user", "ANONYMOUS"), "controller_mutation_rate", null);
            create(admin, "third", 100, false);
            create(admin, "fourth", 1, false);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "::ffff:127.0.0.1"})
    void anAddressAboveItsQuotaLosesItsNewConnections(String host) throws Exception {
        try (SecuredNode node = SecuredNode.start(folder, "PLAINTEXT", Map.of());
                Admin admin = node.admin(Map.of())) {
            set(admin, Map.of("ip", host), "connection_creation_rate", 1.0);
            List<Socket> sockets = new ArrayList<>();
            try {
                await("a connection is closed").atMost(30, SECONDS).until(() -> {
                    sockets.add(new Socket("127.0.0.1", node.port()));
                    return hasClosed(sockets);
                });
                assertThat(isClosed(sockets.get(0))).isFalse();
                assertThat(admin.describeCluster().nodes().get(30, SECONDS)).hasSize(1);
            } finally {
                for (Socket socket : sockets) {
                    socket.close();
                }
            }
            assertThat(admin.describeClientQuotas(ClientQuotaFilter.containsOnly(
                                    List.of(ClientQuotaFilterComponent.ofEntityType("ip"))))
                            .entities()
                            .get(30, SECONDS))
                    .containsOnlyKeys(new ClientQuotaEntity(Map.of("ip", host)));
        }
    }

    private static boolean hasClosed(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            if (isClosed(socket)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isClosed(Socket socket) throws IOException {
        socket.setSoTimeout(2);
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void connectionsAboveTheRateOfAListenerAreServedLater(boolean isSetAtRunTime) throws Exception {
        String rate = SecuredNode.PREFIX + "max.connection.creation.rate";
        try (SecuredNode node = SecuredNode.start(folder, "PLAINTEXT", isSetAtRunTime ? Map.of() : Map.of(rate, "1"))) {
            if (isSetAtRunTime) {
                setForAllBrokers(node, rate, "1");
            }
            List<RawClient> clients = new ArrayList<>();
            try {
                long longestMs = 0;
                for (int i = 0; i < 13; i++) {
                    long startNanos = System.nanoTime();
                    clients.add(new RawClient(node.port()));
                    clients.get(i).send(RawClient.wire(ApiKey.METADATA, 9, new MetadataRequest()));
                    clients.get(i).read(ApiKey.METADATA, 9);
                    longestMs = Math.max(
                            longestMs,
                            Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
                }
                assertThat(longestMs).isGreaterThan(500);
            } finally {
                for (RawClient client : clients) {
                    client.close();
                }
            }
        }
    }

    private static void setForAllBrokers(SecuredNode node, String name, String value) throws Exception {
        try (Admin admin = node.admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                    .all()
                    .get(30, SECONDS);
        }
        await("the changed config")
                .atMost(30, SECONDS)
                .until(() -> node.broker()
                        .snapshot()
                        .get(30, SECONDS)
                        .metadata()
                        .configsOf(io.tidemark.broker.metadata.ConfigResource.brokerDefault())
                        .containsKey(name));
    }

    @Test
    void refusesQuotasThatDoNotFitTheirEntity() throws Exception {
        Map<String, String> addressOfUser = new HashMap<>(Map.of("ip", "127.0.0.1", "user", "billing"));
        try (SecuredNode node = SecuredNode.start(folder, "PLAINTEXT", Map.of());
                Admin admin = node.admin()) {
            assertThatThrownBy(() -> set(admin, addressOfUser, "connection_creation_rate", 1.0))
                    .hasCauseInstanceOf(InvalidRequestException.class);
            assertThatThrownBy(() -> set(admin, Map.of("ip", "127.0.0.1"), "producer_byte_rate", 1.0))
                    .hasCauseInstanceOf(InvalidRequestException.class);
            assertThatThrownBy(() -> set(admin, Map.of("user", "billing"), "connection_creation_rate", 1.0))
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }
    }

    @Test
    void refusesOnlyTheQuotasOfUnknownHosts() throws Exception {
        ClientQuotaAlteration.Op rate = new ClientQuotaAlteration.Op("connection_creation_rate", 100.0);
        ClientQuotaEntity known = new ClientQuotaEntity(Map.of("ip", "localhost"));
        // The text has a colon but is no IPv6 address, so that no name server is asked.
        ClientQuotaEntity unknown = new ClientQuotaEntity(Map.of("ip", "127.0.0.1:9092"));
        try (SecuredNode node = SecuredNode.start(folder, "PLAINTEXT", Map.of());
                Admin admin = node.admin()) {
            Map<ClientQuotaEntity, KafkaFuture<Void>> results = admin.alterClientQuotas(List.of(
                            new ClientQuotaAlteration(unknown, List.of(rate)),
                            new ClientQuotaAlteration(known, List.of(rate))))
                    .values();

            results.get(known).get(20, SECONDS);
            assertThatThrownBy(() -> results.get(unknown).get(20, SECONDS))
                    .hasCauseInstanceOf(InvalidRequestException.class)
                    .hasMessageContaining("[127.0.0.1:9092]");
            assertThatThrownBy(() -> set(admin, Map.of("ip", "127.0.0.1:9092"), "connection_creation_rate", 1.0))
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }
    }
}
