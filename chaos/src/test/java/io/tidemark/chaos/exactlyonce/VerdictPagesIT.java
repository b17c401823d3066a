package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.requests.ClientFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the pages of a pass, a loss and a duplicate, and leaves them in {@code target/pages} for the tests in a browser. */
@Tag("slow")
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
class VerdictPagesIT extends Bookshop {
    @Test
    void passListsWhatWasTriedAndWhatWasNot() throws Exception {
        test.toSink(this::ledger).only(ClientFault.KILL, ClientFault.SERVICE_ERROR, ClientFault.LOSE_ANSWER);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> run(database, BOOK, order.value()));

        assertThat(kept("pass", verdict))
                .contains(
                        "HOLDS after",
                        "<td class=\"overall passes\">exactly once",
                        "no harm",
                        "<summary>Faults that were not tried",
                        ": left out by the test",
                        "only the number of the input record in each output is compared");
        assertThat(verdict.page().orElseThrow())
                .hasParent(Path.of("target", "tidemark", getClass().getName() + ".passListsWhatWasTriedAndWhatWasNot")
                        .toAbsolutePath());
        assertThat(Path.of(verdict.page().orElseThrow().toString().replace(".html", ".md")))
                .content()
                .startsWith("### VerdictPagesIT.passLists");
    }

    @Test
    void lossShowsTheWayOfTheRecordAndTheLineOfCode() throws Exception {
        test.toSink(this::ledger).only(ClientFault.SERVICE_ERROR, ClientFault.LOSE_ANSWER);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> tryToBook(order, database));

        assertThat(kept("loss", verdict))
                .containsSubsequence(
                        "LOST (1)",
                        "the sink, LOST:",
                        "Bookshop.tryToBook(Bookshop.java:",
                        "Usual cure",
                        "topic = orders",
                        "Expected in the sink",
                        "nothing",
                        "delivered: orders-0",
                        "the fault: an error of",
                        "is past the record",
                        "class=\"matrix\"",
                        ">LOST<")
                .doesNotContain("Spring");
    }

    @Test
    void duplicateShowsBothDeliveries() throws Exception {
        test.to("bills")
                .withoutDisturbances()
                .pipeline(2, handling((order, database, producer) -> send(producer, "bills", order)));

        assertThat(kept("duplicate", test.verdict()))
                .containsSubsequence(
                        "DUPLICATED (1)",
                        "topic bills, DUPLICATED:",
                        "delivered: orders-0",
                        "the fault: a kill after send to bills",
                        "is killed",
                        "delivered again",
                        "is past the record");
    }

    @Test
    void killedInstanceLeavesNoHeartbeatThread() throws Exception {
        String group = "leaking-" + UUID.randomUUID();
        List<Consumer<String, String>> consumers = new ArrayList<>();
        test.to("bills")
                .group(group)
                .atLeastOnce()
                .onlyTrial("a kill after PRODUCE to bills")
                .pipeline(1, instance -> {
                    Map<String, String> config = new HashMap<>(instance.clientConfig());
                    config.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest"));
                    Consumer<String, String> neverClosed =
                            cluster.clients().consumer(String.class, String.class, config);
                    consumers.add(neverClosed);
                    return new Application(instance, started -> {
                        Producer<String, String> producer = started.producer(Map.of());
                        neverClosed.subscribe(List.of("orders"));
                        while (!started.isOver()) {
                            for (var order : started.poll(neverClosed)) {
                                send(producer, "bills", order);
                            }
                            neverClosed.commitSync();
                        }
                    });
                });

        test.verify();

        assertThat(consumers).hasSizeGreaterThan(1);
        await("the end of the heartbeat threads")
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().endsWith(group)));
    }

    private static String kept(String name, ExactlyOnceVerdict verdict) throws IOException {
        Path copy = Files.createDirectories(Path.of("target", "pages")).resolve(name + ".html");
        return Files.readString(Files.copy(verdict.page().orElseThrow(), copy, StandardCopyOption.REPLACE_EXISTING));
    }
}
