package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The options, printed lines and routes of {@code tidemark.jar}. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OptionsAndRoutesIT {
    private static final String OPTIONS = "--brokers 2 --controllers 3 --topic audit"
            + " --topic bills:3 --topic orders:2:1 --security PLAIN --user shop --user billing:word"
            + " --schema-registry 0 --page --stop-with-input";

    /** Method, path, status, and JSON pointers with patterns for their values. An empty pattern means no value. */
    private static final String ROUTES = """
            GET / 200 /bootstrapServers=".+,.+" /clusterId=".+" /brokers/1/id=2 /controllers/2/id=1003
            GET /brokers 200 /1/id=2
            GET /brokers/1 200 /id=1 /address=".+:[0-9]+" /state="running"
            GET /controllers 200 /0/id=1001
            GET /controllers/1001 200 /id=1001 /address=".+:[0-9]+" /state="running"
            GET /clients 200 /sasl.mechanism="PLAIN" /sasl.jaas.config=.*shop-secret.*
            GET /clients/billing 200 /security.protocol="SASL_PLAINTEXT" /sasl.jaas.config=.*billing.*"word.*
            GET /partitions 200 /0/partition=0
            GET /partitions/audit 200 /0/partition=0 /1=
            GET /partitions/bills 200 /2/partition=2 /3=
            GET /partitions/orders/1 200 /topic="orders" /partition=1 /leader=[12] /leaderEpoch=[0-9]+ /isr/0=[12]
            GET /partitions/orders/1 200 /highWatermark=0 /lastStableOffset=0 /replicas/1=
            GET /partitions/orders/1 200 /replicas/0/broker=[12] /replicas/0/state="running" /replicas/0/logEndOffset=0
            POST /brokers/2/pause 200 /state="paused"
            POST /brokers/2/resume 200 /state="running"
            POST /brokers/2/stop 200 /state="stopped"
            POST /brokers/2/start 200 /state="running"
            POST /brokers/2/kill 200 /state="killed"
            POST /brokers/2/kill 409 /error=".+"
            POST /controllers/1003/pause 200 /state="paused"
            POST /controllers/1003/resume 200 /state="running"
            POST /controllers/1003/stop 200 /state="stopped"
            POST /controllers/1003/start 200 /state="running"
            POST /controllers/1003/kill 200 /state="killed"
            POST /heal 200 /brokers/1/state="running" /controllers/2/state="running"
            POST /clock/advance?ms=1000 200 /now=".+T.+Z"
            POST /reset 200 /clusterId=".+"
            POST /clock/advance 400 /error=".+"
            GET /brokers/9 404 /error=".+"
            GET /heal 405 /error=".+"
            """;

    /** The routes that have an answer after a commit of the client {@code shop} for the group {@code billing}. */
    private static final String ROUTES_OF_CLIENTS = """
            GET /groups 200 /0="billing"
            GET /groups/billing 200 /id="billing" /state="Empty" /members=.. /committed/audit-0=0 /lag/audit-0=0
            GET /connections/shop 200 /open=[0-9]+ /opened=[1-9][0-9]*
            """;

    private final ObjectMapper json = new ObjectMapper();

    @TempDir
    Path folder;

    @Test
    void optionsTakeEffectAndEveryRouteAnswers() throws Exception {
        try (StandaloneProcess program = StandaloneProcess.start(folder, OPTIONS.split(" "))) {
            program.awaitBootstrapServers();
            assertThat(program.printed())
                    .containsKeys("control.url", "schema.registry.url", "apicurio.registry.url", "page.url");

            for (String route : ROUTES.lines().toList()) {
                assertAnswer(program, route);
            }
            commitAnOffset(program);
            for (String route : ROUTES_OF_CLIENTS.lines().toList()) {
                assertAnswer(program, route);
            }
            for (String fault :
                    List.of("openTransaction refunds audit 0 refund-1", "orphanTransaction audit 0 refund-2")) {
                assertThat(program.send("POST", "/faults", BodyPublishers.ofString(fault))
                                .statusCode())
                        .as(fault)
                        .isEqualTo(200);
            }
            assertAnswer(program, "GET /partitions/audit/0 200 /highWatermark=2 /lastStableOffset=0");

            program.endInput();
            assertThat(program.awaitExit()).isZero();
        }
    }

    @Test
    void helpEndsWithoutAnError() throws Exception {
        try (StandaloneProcess program = StandaloneProcess.start(folder, "--help")) {
            assertThat(program.awaitExit()).isZero();
        }
    }

    private void commitAnOffset(StandaloneProcess program) throws Exception {
        Map<String, Object> config =
                json.readValue(program.send("GET", "/clients").body(), new TypeReference<>() {});
        config.putAll(Map.of("client.id", "shop", "group.id", "billing"));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(Map.of(new TopicPartition("audit", 0), new OffsetAndMetadata(0)));
        }
    }

    private void assertAnswer(StandaloneProcess program, String route) throws Exception {
        String[] words = route.split(" ");
        HttpResponse<String> response = program.send(words[0], words[1]);
        assertThat(response.statusCode()).as("%s: %s", route, response.body()).isEqualTo(Integer.parseInt(words[2]));
        JsonNode answer = json.readTree(response.body());
        for (int i = 3; i < words.length; i++) {
            String[] field = words[i].split("=", 2);
            assertThat(answer.at(field[0]).toString())
                    .as("%s of %s: %s", field[0], words[1], answer)
                    .matches(field[1]);
        }
    }
}
