package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.chaos.schedule.FaultType;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Injects, lists and heals faults in the running program, whose jar has neither kafka-clients nor AssertJ. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaultsOverHttpIT {
    /** A text, and a part of the error that it gets. */
    private static final String WRONG = """
            | has 0 lines
            kill 1\\nkill 2 | has 2 lines
            explode 1 | Unknown action [explode]; expected one of kill
            at 200 ms kill 1 | Give no time before it
            {"fault": "kill"} | Unknown action
            heal | [heal] is no fault
            kill | expected a node's id
            kill 9 | [9]
            maybe kill 9 | [9]
            cut 1 9 | [9]
            maybe loseZone a | has no zone [a]
            cut 1 1 | names a node twice
            swapAddresses 1 1 | names a node twice
            openTransaction refunds orders 0 | the values of one or more records
            openTransaction refunds ordrs 0 refund-1 | ordrs
            orphanTransaction orders first refund-1 | a partition's number
            elect orders 0 9 | no node [9]
            split 1/2,9 | [9]
            slow 1 5s | such as 40ms
            holdHighWatermark ordrs 0 | ordrs
            elect orders 7 1 | no partition [7]
            loseAnswer PRODUCE 1 broker=9 | [9]
            requests on=PRODUCE | [on] cannot stand at the end
            requests on=PRODUCT loseAnswer | no API [PRODUCT]
            requests toBroker=9 loseAnswer | [9]
            """;

    /** The faults that take other arguments than one broker, each after the faults that it needs. */
    private static final String USES = """
            kill 2; restart 2
            pause 2; resume 2
            slow 2 5ms
            addBroker 4
            addBroker 4; removeBroker 4
            addController 1002
            addController 1002; removeController 1002
            cut 1 2
            cutOneWay 1 2
            split 2/1,3
            stallPartition 2 orders 0
            holdHighWatermark orders 0
            loseAnswer PRODUCE 1
            leaveUnanswered PRODUCE 1
            answerError PRODUCE 1 POLICY_VIOLATION
            delayRequest PRODUCE 1 5ms
            closeConnection PRODUCE 1
            evict 2 orders 0
            slowDisk 2 5ms
            flipBit 2 orders 0 0
            rebalance billing
            moveGroup billing
            killGroupCoordinator billing
            moveTransaction billing
            killTransactionCoordinator billing
            elect orders 0 2
            shuffleLeaders
            stop 2; stop 3; stop 1; restart 2; electUnclean orders 0
            advanceClock 1000ms
            skew 2 -1000ms
            slowLogDirectory 2 0 5ms
            slowReads 2 5ms
            slowColdReads 2 5ms
            forgetConnections
            forgetIdleConnections 1000ms
            moveAllBrokers
            moveAllBrokersInTurn 1ms
            swapAddresses 1 2
            rollingRestart 1ms
            unreplicatedWrite
            unansweredWrite
            reorderedWrites
            refusedWrites
            killBeforeCommit
            killAfterCommit
            restartAtRequest
            addMember billing
            outage topic=orders
            """;

    private final ObjectMapper json = new ObjectMapper();
    private StandaloneProcess program;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        program = StandaloneProcess.start(folder, "--brokers", "3", "--topic", "orders:1:3");
        program.awaitBootstrapServers();
    }

    @AfterEach
    void reset() throws Exception {
        ask("POST", "/reset");
        assertThat(ask("GET", "/faults")).isEmpty();
    }

    @AfterAll
    void stop() {
        program.close();
    }

    @Test
    void healsOneFaultAndLeavesTheOther() throws Exception {
        JsonNode followers = orders().get("followers");
        String first = inject("stallReplication " + followers.get(0));
        String second = inject("replicationOf=" + followers.get(1) + " topic=orders stall");
        produce();
        assertThat(orders().get("highWatermark").asLong()).isZero();

        assertThat(ask("POST", first + "/heal").get("healed").asBoolean()).isTrue();

        assertThat(ask("GET", second).get("healed").asBoolean()).isFalse();
        assertThat(orders().findValuesAsText("logEndOffset")).containsExactlyInAnyOrder("1", "1", "0");
        ask("POST", "/heal");
        assertThat(orders().get("highWatermark").asLong()).isEqualTo(1);
        assertThat(ask("GET", "/faults").findValuesAsText("healed")).containsExactly("true", "true");
    }

    @Test
    void aTransactionHangsUntilItsHeal() throws Exception {
        String open = inject("openTransaction refunds orders 0 refund-1 refund-2");
        inject("orphanTransaction orders 0 refund-3");
        assertThat(orders().get("highWatermark").asLong()).isEqualTo(3);
        assertThat(orders().get("lastStableOffset").asLong()).isZero();

        String kill = inject("kill 3");
        assertThat(program.send("POST", open + "/heal").statusCode()).isEqualTo(409);
        ask("POST", kill + "/heal");

        ask("POST", open + "/heal");
        assertThat(orders().get("lastStableOffset").asLong()).isEqualTo(2);
        ask("POST", "/heal");
        assertThat(orders().get("lastStableOffset").asLong()).isEqualTo(5);

        // The reset after the test must end this one.
        inject("openTransaction refunds orders 0 refund-4");
    }

    @Test
    void showsTheStateOfATransaction() throws Exception {
        inject("openTransaction returns orders 0 return-1");

        assertThat(ask("GET", "/transactions").toString()).contains("\"returns\"");
        assertThat(ask("GET", "/transactions/returns").toString())
                .startsWith("{\"id\":\"returns\",\"state\":\"Ongoing\"")
                .endsWith("\"partitions\":[\"orders-0\"],\"hanging\":false}");
        assertThat(program.send("GET", "/transactions/retuns").statusCode()).isEqualTo(404);
    }

    @Test
    void showsTheOffsetsOfAGroupAndTheConnectionsOfAClient() throws Exception {
        produce(settings("client.id", "shop"));
        produce(settings("client.id", "shop"));
        try (var member = new KafkaConsumer<>(
                settings("group.id", "billing/eu"), new StringDeserializer(), new StringDeserializer())) {
            member.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)));
        }

        assertThat(ask("GET", "/groups").toString()).isEqualTo("[\"billing/eu\"]");
        assertThat(ask("GET", "/groups/billing%2Feu").toString())
                .endsWith("\"committed\":{\"orders-0\":1},\"lag\":{\"orders-0\":1}}");
        assertThat(ask("GET", "/connections/shop").get("opened").asLong()).isGreaterThanOrEqualTo(2);
        assertThat(program.send("GET", "/groups/biling").statusCode()).isEqualTo(404);
        assertThat(program.send("GET", "/connections/shp").statusCode()).isEqualTo(404);
    }

    @Test
    void countsTheTriggersUntilTheHeal() throws Exception {
        String fault = inject("requests on=PRODUCE topic=orders answer=POLICY_VIOLATION");
        assertThat(ask("GET", fault).get("triggerCount").asLong()).isZero();

        assertThatThrownBy(this::produce).hasCauseInstanceOf(PolicyViolationException.class);
        ask("POST", fault + "/heal");
        produce();

        assertThat(ask("POST", fault + "/heal").toString())
                .endsWith("\"fault\":\"requests on=PRODUCE topic=orders answer=POLICY_VIOLATION\","
                        + "\"triggerCount\":1,\"healed\":true}");
    }

    @Test
    void saysWhyAFaultCouldNotHappen() throws Exception {
        inject("stallReplication "
                + ask("GET", "/partitions/orders/0").get("leader").asInt());

        HttpResponse<String> response = program.send("POST", "/heal");

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.body()).contains("could not happen", "follow");
    }

    @Test
    void reportsAFaultThatWasNeverTriggeredAndStillHealsAll() throws Exception {
        inject("loseAnswer PRODUCE 1 client=mistyped");
        inject("maybe loseAnswer FETCH 1");
        assertThat(ask("GET", inject("kill 3")).get("triggerCount").isNull()).isTrue();

        HttpResponse<String> response = program.send("POST", "/heal");

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.body())
                .contains("never triggered", "[loseAnswer PRODUCE 1 client=mistyped]")
                .doesNotContain("FETCH");
        assertThat(ask("GET", "/brokers/3").get("state").asText()).isEqualTo("running");
    }

    @Test
    void theOneBootstrapAddressLeadsToBrokersThatHaveMoved() throws Exception {
        String address = ask("GET", "/bootstrap").get("address").asText();
        JsonNode before = ask("GET", "/brokers/1");

        inject("moveAllBrokers");

        assertThat(ask("GET", "/brokers/1")).isNotEqualTo(before);
        produce(Map.of("bootstrap.servers", address));
        ask("POST", "/heal");
        assertThat(ask("GET", "/brokers/1")).isEqualTo(before);
    }

    @Test
    void refusesAWrongTextAndChangesNothing() throws Exception {
        inject("elect orders 0 " + orders().get("followers").get(0));
        List<JsonNode> before = List.of(ask("GET", "/"), orders(), ask("GET", "/faults"));

        for (String row : WRONG.lines().toList()) {
            String[] cells = row.split(" ?\\| ", -1);
            assertRefused(cells[0].replace("\\n", "\n").getBytes(StandardCharsets.UTF_8), 400, cells[1]);
        }
        assertRefused(new byte[] {'k', (byte) 0xFF}, 400, "Cannot read the body");
        assertRefused("kill 1 ".repeat(2_000).getBytes(StandardCharsets.UTF_8), 400, "more than 8192 bytes");
        assertRefused(new byte[20_000_000], 400, "more than 8192 bytes");
        assertRefused("expireCertificate 1".getBytes(StandardCharsets.UTF_8), 409, "TLS");
        assertRefused("restart 1".getBytes(StandardCharsets.UTF_8), 409, "Cannot restart broker 1");
        assertRefused("electUnclean orders 0".getBytes(StandardCharsets.UTF_8), 409, "ELECTION_NOT_NEEDED");
        assertThat(program.send("POST", "/faults/999/heal").statusCode()).isEqualTo(404);
        assertThat(program.send("POST", "/faults/first/heal").statusCode()).isEqualTo(400);

        assertThat(List.of(ask("GET", "/"), orders(), ask("GET", "/faults"))).isEqualTo(before);
        produce();
    }

    @Test
    @Tag("long")
    void refusesAFaultThatWouldMissThePublishedAddress(@TempDir Path folder) throws Exception {
        try (PortReservation free = PortReservation.reserve("127.0.0.1", 0);
                StandaloneProcess published =
                        StandaloneProcess.start(folder, "--publish", "localhost:" + free.port())) {
            published.awaitBootstrapServers();

            HttpResponse<String> response =
                    published.send("POST", "/faults", BodyPublishers.ofString("dropConnects 1"));

            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("without --publish");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"HEAL", "HEAL_LINKS", "EXPIRE_CERTIFICATE", "LOSE_ZONE"})
    void injectsAndHealsEveryFaultOfASchedule(FaultType type) throws Exception {
        assumeFalse(
                (type == FaultType.DROP_CONNECTS || type == FaultType.VANISH) && OS.WINDOWS.isCurrentOs(),
                "Windows cannot drop connects");
        produce();
        try (var member = new KafkaConsumer<>(
                        settings("group.id", "billing"), new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(
                        settings("transactional.id", "billing"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            member.subscribe(List.of("orders"));
            while (member.assignment().isEmpty()) {
                member.poll(Duration.ofMillis(10));
            }
            String[] texts = USES.lines()
                    .filter(use -> use.matches("(.*; )?" + type.text() + "( [^;]*)?"))
                    .findFirst()
                    .orElse(type.text() + " 2")
                    .split("; ");
            String fault = "";
            for (String text : texts) {
                fault = inject("maybe " + text);
            }

            assertThat(ask("POST", fault + "/heal").get("healed").asBoolean()).isTrue();
            ask("POST", "/heal");
        }
        assertThat(ask("GET", "/").findValuesAsText("state")).containsOnly("running");
        produce();
    }

    private void assertRefused(byte[] body, int status, String cause) throws Exception {
        HttpResponse<String> response = program.send("POST", "/faults", BodyPublishers.ofByteArray(body));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(json.readTree(response.body()).get("error").asText()).contains(cause);
    }

    /** Returns the path of the fault. */
    private String inject(String text) throws Exception {
        return "/faults/"
                + read(program.send("POST", "/faults", BodyPublishers.ofString(text)))
                        .get("id");
    }

    private JsonNode orders() throws Exception {
        return ask("GET", "/partitions/orders/0");
    }

    private JsonNode ask(String method, String path) throws Exception {
        return read(program.send(method, path));
    }

    private JsonNode read(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json.readTree(response.body());
    }

    private Map<String, Object> settings(String name, String value) throws Exception {
        return Map.of(
                "bootstrap.servers", ask("GET", "/").get("bootstrapServers").asText(), name, value);
    }

    private void produce() throws Exception {
        produce(settings("acks", "1"));
    }

    private static void produce(Map<String, Object> settings) throws Exception {
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "order")).get();
        }
    }
}
