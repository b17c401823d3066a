package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The running program, with an unmodified client and with HTTP requests. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StandaloneIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final ObjectMapper json = new ObjectMapper();
    private StandaloneProcess program;
    private String bootstrapServers;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        program = StandaloneProcess.start(
                folder,
                "--brokers",
                "3",
                "--topic",
                "orders:1:3",
                "--config",
                "min.insync.replicas=2",
                "--config",
                "compression.type=gzip",
                "--schema-registry",
                "0");
        bootstrapServers = program.awaitBootstrapServers();
    }

    @AfterAll
    void stop() {
        program.close();
    }

    @Test
    void recordsSurviveTheDeathOfTheLeader() throws Exception {
        produce("before");
        int leader = ordersPartition().get("leader").asInt();

        assertThat(ask("POST", "/brokers/" + leader + "/kill").get("state").asText())
                .isEqualTo("killed");

        produce("after");
        JsonNode state = ordersPartition();
        assertThat(state.get("leader").asInt()).isNotEqualTo(leader).isPositive();
        assertThat(state.get("leaderEpoch").asInt()).isPositive();
        assertThat(state.get("highWatermark").asLong()).isEqualTo(2);
        assertThat(consume(2)).containsExactly("before", "after");

        assertThat(ask("POST", "/brokers/" + leader + "/start").get("state").asText())
                .isEqualTo("running");
    }

    @Test
    void doesEveryKindOfWork() throws Exception {
        ClientWork.assertDoneAt(bootstrapServers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "snappy", "zstd"})
    void hasTheLibraryOfEachCodec(String codec) throws Exception {
        // The broker compresses these records again, because of its own compression.type.
        produce("packed-" + codec, "value", Map.of("compression.type", codec));

        assertThat(ask("GET", "/partitions/packed-" + codec + "/0")
                        .get("highWatermark")
                        .asLong())
                .isEqualTo(1);
    }

    @Test
    void refusesForeignWebPagesAndServesOtherContainers() throws Exception {
        URI control = URI.create(program.printed().get("control.url"));
        URI registry = URI.create(program.printed().get("schema.registry.url"));

        assertThat(raw(control, "POST /brokers/1/kill", "Host: localhost\r\nOrigin: https://evil.example"))
                .contains(" 403 ", "{\"error\":\"The header Origin is [https://evil.example]");
        assertThat(raw(control, "GET /clients/billing", "Host: evil.example:8080"))
                .contains(" 403 ");
        assertThat(raw(registry, "GET /subjects", "Host: evil.example:8081")).contains(" 403 ");
        assertThat(raw(control, "GET /brokers/1", "Host: kafka:8080")).contains(" 200 ", "running");
        assertThat(raw(registry, "GET /subjects", "Host: kafka:8081")).contains(" 200 ");
    }

    /** Uses a socket, because the JDK's clients do not let a caller set the header Host. */
    private static String raw(URI server, String request, String headers) throws IOException {
        try (Socket socket = new Socket(server.getHost(), server.getPort())) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theClockCanBeAdvanced() throws Exception {
        assertThat(ask("POST", "/clock/advance?ms=3600000").get("now").asText()).endsWith("Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST | /brokers/9/kill        | 404 | There is no broker [9], only [1, 2, 3]
            POST | /brokers/one/kill      | 400 | The broker id in /brokers/one/kill is [one]; expected a whole number
            POST | /brokers/1/explode     | 404 | expected kill, stop, start, pause or resume
            GET  | /brokers/1/kill        | 405 | The method of /brokers/1/kill is [GET]; expected POST
            POST | /brokers/1/start       | 409 | Cannot restart broker 1
            GET  | /partitions/orders/7   | 404 | orders
            GET  | /partitions/nothing/0  | 404 | nothing
            GET  | /partitions/orders/-1  | 400 | expected a whole number
            POST | /clock/advance         | 400 | expected the time in milliseconds
            POST | /clock/advance?ms=300000000000000 | 400 | it ends at 9999
            POST | /clock/advance?ms=%25z | 400 | expected the time in milliseconds
            GET  | /broker                | 404 | There is no request GET /broker. There are: GET /
            """)
    void refusesAnInvalidRequestAndSaysWhatIsExpected(String method, String path, int status, String message)
            throws Exception {
        HttpResponse<String> response = program.send(method, path);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
        assertThat(json.readTree(response.body()).get("error").asText()).contains(message);
    }

    private JsonNode ordersPartition() throws Exception {
        return ask("GET", "/partitions/orders/0");
    }

    private JsonNode ask(String method, String path) throws Exception {
        HttpResponse<String> response = program.send(method, path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json.readTree(response.body());
    }

    private void produce(String value) throws Exception {
        produce(ORDERS.topic(), value, Map.of());
    }

    private void produce(String topic, String value, Map<String, Object> settings) throws Exception {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrapServers);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(all, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private List<String> consume(int count) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrapServers), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            List<String> values = new ArrayList<>();
            while (values.size() < count) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                    values.add(record.value());
                }
            }
            return values;
        }
    }
}
