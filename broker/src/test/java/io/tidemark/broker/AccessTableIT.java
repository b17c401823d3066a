package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.AccessTable;
import io.tidemark.broker.access.AccessTable.Row;
import io.tidemark.broker.access.AccessTrial;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends a request of each API without and with the right that it needs, and compares the errors with the recorded ones of
 * Apache Kafka. {@code AccessBesideKafkaIT} in {@code broker/comparisons} records them.
 */
@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD) // the tests share the ACLs of one node
class AccessTableIT {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required user_"
            + AccessTrial.USER + "=\"" + AccessTrial.PASSWORD + "\";";

    @TempDir
    static Path folder;

    private static SecuredNode node;
    private static AccessTrial trial;
    private static List<String> recorded;

    @BeforeAll
    static void startNode() throws Exception {
        node = SecuredNode.start(
                folder,
                "SASL_PLAINTEXT",
                Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "sasl.enabled.mechanisms",
                        "PLAIN",
                        SecuredNode.PREFIX + "plain.sasl.jaas.config",
                        LOGIN,
                        "delegation.token.secret.key",
                        "secret",
                        "share.coordinator.state.topic.replication.factor",
                        "1",
                        "transaction.state.log.replication.factor",
                        "1"));
        trial = new AccessTrial(node.port(), new BrokerRights(node.broker(), "User:" + AccessTrial.USER));
        trial.prepare();
        recorded = recorded();
    }

    private static List<String> recorded() throws IOException {
        try (InputStream file = AccessTrial.class.getResourceAsStream(AccessTrial.RECORDED)) {
            return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    @AfterAll
    static void stopNode() throws IOException {
        node.close();
    }

    static List<Row> rows() throws Exception {
        return AccessTable.rows();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void answersLikeApacheKafka(Row row) throws Exception {
        if (servedApis().contains(row.apiKey())) {
            assertThat(recorded)
                    .filteredOn(line -> line.startsWith(row + " | "))
                    .containsExactly(trial.line(row));
        }
    }

    @Test
    void theTableHasEveryServedApi() throws Exception {
        Set<ApiKey> missing = servedApis();
        AccessTable.rows().forEach(row -> missing.remove(row.apiKey()));
        // The login of each request uses them.
        missing.removeAll(Set.of(ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE));

        assertThat(missing)
                .as("APIs without a row: add one with the right from Kafka's documentation")
                .isEmpty();
    }

    private static Set<ApiKey> servedApis() throws Exception {
        ApiVersionsRequest ask =
                new ApiVersionsRequest().setClientSoftwareName("test").setClientSoftwareVersion("1");
        ApiVersionsResponse versions =
                (ApiVersionsResponse) node.broker().call(ask).get(30, SECONDS);
        Set<ApiKey> served = EnumSet.noneOf(ApiKey.class);
        versions.apiKeys().forEach(api -> served.add(ApiKey.forId(api.apiKey())));
        assertThat(served).as("served APIs").isNotEmpty();
        return served;
    }
}
