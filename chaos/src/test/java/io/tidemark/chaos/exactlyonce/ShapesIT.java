package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.chaos.Conclusion;
import io.tidemark.requests.ClientFault;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdicts on applications that update state, send bulk requests, or write to a store that a function reads. */
@Tag("long")
@Timeout(400)
@Execution(ExecutionMode.CONCURRENT)
class ShapesIT extends Bookshop {
    private static final String KILL = "a kill before OFFSET_COMMIT";

    /** @param dropsErrors true for the mistake: an order whose statement fails is dropped */
    private ExactlyOnceVerdict verdictOn(String sql, boolean dropsErrors) throws Exception {
        return StrictRun.of(test.only(ClientFault.SERVICE_ERROR)
                .patience(dropsErrors ? SHORT_PATIENCE : Duration.ofMinutes(1))
                .pipeline(1, handling((order, database, producer) -> {
                    try {
                        run(database, sql, order.value().split(" ", -1));
                    } catch (SQLException e) {
                        if (!dropsErrors) {
                            throw e;
                        }
                    }
                })));
    }

    private static void assertResult(ExactlyOnceVerdict verdict, boolean isWrong, String finding) {
        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(isWrong ? Conclusion.BROKEN : Conclusion.HOLDS);
        assertThat(verdict.report().contains(finding)).as(verdict.report()).isEqualTo(isWrong);
    }

    @ParameterizedTest
    @CsvSource({
        "update purchase set state = 'PAID' where id = ?, false",
        "update purchase set state = 'PAID' where id = ?, true",
        "delete from purchase where id = ?, false",
        "delete from purchase where id = ?, true"
    })
    void eachInputChangesItsOwnRow(String sql, boolean isWrong) throws Exception {
        run(direct, "create table purchase(id varchar primary key, state varchar)");
        // docs: state-for-each-input
        test.inputExample("p-${n}")
                .beforeEachInput(n -> run(direct, "insert into purchase values (?, 'OPEN')", "p-" + n));
        // docs: end

        assertResult(verdictOn(sql, isWrong), isWrong, "left no changed row in purchase");
    }

    @ParameterizedTest
    @CsvSource({"${n % 1000} ${n % 5}", "7 ${n}"})
    void correctUpdateSurvivesAllFaults(String example) throws Exception {
        run(direct, "create table article(id int primary key, cents int) as select x, 1 from system_range(0, 4)");
        if (example.contains("${n}")) {
            test.beforeEachInput(n -> run(direct, "insert into article values (?, 1)", "" + n));
        }

        test.inputExample(new ProducerRecord<>("orders", "${n % 5}", example))
                .pipeline(
                        2,
                        handling((order, database, producer) -> run(
                                database,
                                "update article set cents = ? where id = ?",
                                order.value().split(" ", -1))))
                .verify();
    }

    @Test
    void stepThatFailsEndsTheRun() {
        test.beforeEachInput(n -> run(direct, "insert into nowhere values (1)"));

        assertThatThrownBy(() -> verdictOn(BOOK, false))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("beforeEachInput()", "NOWHERE");
    }

    @ParameterizedTest
    @CsvSource({
        "${n % 1000}, 3000, false",
        "${n % 1000}, 3000, true",
        "${n % 1000}, 5, true",
        "${n}, 5, false",
        "${n}, 5, true"
    })
    void laterInputOverwritesTheRow(String value, int rows, boolean isWrong) throws Exception {
        run(
                direct,
                "create table article(id int primary key, cents int) as select x, 1 from system_range(0, " + rows
                        + ")");
        test.inputExample(new ProducerRecord<>("orders", "${n % 5}", value + " ${n % 5}"));

        assertResult(
                verdictOn("update article set cents = ? where id = ?", isWrong),
                isWrong,
                "did not leave its value: article.cents in row");
    }

    @Test
    void secondVerdictUsesOtherNumbersAlsoIfTheIdsHideThem() throws Exception {
        test.inputRecord(n -> new ProducerRecord<>(
                        "orders",
                        UUID.nameUUIDFromBytes(Long.toString(n).getBytes(UTF_8)).toString()))
                .onlyTrial(KILL)
                .pipeline(1, handling((order, database, producer) -> run(database, BOOK, order.value())));

        test.verify();
        test.verify();

        assertThat(cluster.topic("orders").readCommittedRecords()).hasSameSizeAs(ledger());
    }

    @Test
    void storeOutsideTheProxyIsComparedAndAskedAbout() throws Exception {
        Set<String> mails = ConcurrentHashMap.newKeySet();
        test.inputExample("{\"data\": {\"id\": 9123456789012345678}}")
                .reading("mails", () -> mails)
                .onlyTrial(KILL)
                .pipeline(1, handling((order, database, producer) -> mails.add(order.value())));

        ExactlyOnceVerdict verdict = StrictRun.of(test);

        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("no faults at the writes to mails");
        assertThat(verdict.report()).contains("mails: 12 rows for 12 inputs, found by data.id");
    }

    @Test
    void repeatedItemOfABulkRequestIsAQuestion() throws Exception {
        HttpServer search = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        search.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, -1);
            }
        });
        search.start();
        try {
            String difference = "repeats at search POST /_bulk with the same body.index._id";
            test.onlyTrial(KILL)
                    .pipeline(
                            1,
                            instance -> new Application(
                                    instance,
                                    started ->
                                            index(started, search.getAddress().getPort())));

            assertThat(StrictRun.of(test).questions())
                    .extracting(OpenQuestion::difference)
                    .containsExactly(difference);
            assertThat(test.allowing(difference).verify().report())
                    .contains("12 items for 12 inputs", "body.document.amount");
        } finally {
            search.stop(0);
        }
    }

    private static void index(Application.Life started, int port) throws Exception {
        URI bulk = URI.create("http://127.0.0.1:"
                + started.instance().addressOf("search", "127.0.0.1", port).getPort() + "/_bulk");
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        var consumer = started.consumer(Map.of("session.timeout.ms", "60000"));
        while (!started.isOver()) {
            StringBuilder lines = new StringBuilder();
            started.poll(consumer)
                    .forEach(order -> lines.append("{\"index\":{\"_id\":" + order.value() + "}}\n{\"amount\":30}\n"));
            if (!lines.isEmpty()) {
                client.send(
                        HttpRequest.newBuilder(bulk)
                                .POST(HttpRequest.BodyPublishers.ofString(lines.toString()))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
                consumer.commitSync();
            }
        }
    }
}
