package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.Conclusion;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.ClientFault;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no verdict passes unless faults have met the output's own writes, and that the test's mistakes are named. */
@Tag("slow")
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
class UnseenOutputIT extends Bookshop {
    @Test
    void secondProducerBesideTheGatewayShowsNothing() throws Exception {
        Producer<String, String> beside = cluster.clients().producer(String.class, String.class);
        test.to("bills").atLeastOnce().kills(1).withoutDisturbances();

        ExactlyOnceVerdict verdict = verdict((order, database, producer) ->
                send(Long.parseLong(order.value()) % 2 == 0 ? producer : beside, "bills", order));

        assertThatThrownBy(verdict::assertHolds)
                .hasMessageContainingAll("SHOWN_NOTHING", "[bills] from a producer that does not use");
    }

    @ParameterizedTest
    @CsvSource({"true, HOLDS", "false, SHOWN_NOTHING"})
    void sinkMustBeWrittenThroughTheGateway(boolean isRouted, Conclusion expected) throws Exception {
        test.toSink(this::ledger)
                .kills(1)
                .withoutDisturbances()
                .allowing("writes to ledger, seen at db", "writes to seen at db");

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            run(database, "merge into seen values (?)", order.value());
            run(isRouted ? database : direct, BOOK, order.value());
        });

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(expected);
    }

    @Test
    void refusedSendDoesNotMakeUpForOneBesideTheGateway() throws Exception {
        Producer<String, String> beside = cluster.clients().producer(String.class, String.class);
        Application.Trap rare = new Application.Trap();
        test.to("bills").atLeastOnce().only(ClientFault.FAILED_SEND);

        ExactlyOnceVerdict verdict =
                verdict((order, database, producer) -> send(rare.isFirst() ? beside : producer, "bills", order));

        assertThatThrownBy(verdict::assertHolds).hasMessageContaining("[bills] from a producer that does not use");
    }

    @Test
    void oneSlowReadIsNoEvidenceOfTheWayToTheSink() throws Exception {
        Application.Trap stall = new Application.Trap();
        test.kills(1).withoutDisturbances().toSink(() -> {
            // Order 75 is among those with which the verdict looks for the write.
            if (ledger().contains("75") && stall.isFirst()) {
                Wait.upTo(Duration.ofSeconds(5), "a slow query").until(() -> false);
            }
            return ledger();
        });

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            run(database, "merge into seen values (?)", order.value());
            run(direct, BOOK, order.value());
        });

        assertThat(stall.isSprung()).isTrue();
        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
    }

    @Test
    void sinkWhoseReaderWaitsForTheWriterHolds() throws Exception {
        Object table = new Object();
        test.kills(1)
                .withoutDisturbances()
                .allowing("writes to ledger, seen at db")
                .toSink(() -> {
                    synchronized (table) {
                        return ledger();
                    }
                });

        verdict((order, database, producer) -> {
                    run(database, "merge into seen values (?)", order.value());
                    synchronized (table) {
                        run(database, BOOK, order.value());
                    }
                })
                .assertHolds();
    }

    @Test
    void queriesThroughTheGatewayDoNotMakeASinkReachable() throws Exception {
        test.toSink(this::ledger).kills(1).withoutDisturbances();

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            run(database, "select id from seen");
            run(direct, BOOK, order.value());
        });

        assertThat(verdict.report())
                .contains("SHOWN_NOTHING", "KILL: the application's writes to its sink do not pass the proxy");
    }

    @Test
    void sinkThatShowsWritesLateHolds() throws Exception {
        run(direct, "alter table ledger add written timestamp default localtimestamp");
        test.kills(1)
                .withoutDisturbances()
                .toSink(() ->
                        query("select id from ledger where written < dateadd(ms, -400, localtimestamp) order by seq"));

        verdict((order, database, producer) -> run(database, BOOK, order.value()))
                .assertHolds();
    }

    @Test
    void tableThatTheApplicationCreatesIsRead() throws Exception {
        run(direct, "drop table ledger");
        Application.Trap migration = new Application.Trap();
        test.toSink(this::ledger).kills(1).withoutDisturbances();

        verdict((order, database, producer) -> {
                    if (migration.isFirst()) {
                        run(database, LEDGER);
                    }
                    run(database, BOOK, order.value());
                })
                .assertHolds();
    }

    @Test
    void failingNumberFunctionIsNoLoss() {
        test.to("bills").numbered(text -> Long.parseLong("#" + text)).patience(SHORT_PATIENCE);

        assertThatThrownBy(() -> verdict((order, database, producer) -> send(producer, "bills", order)))
                .hasMessageContaining("The test's own function")
                .hasCauseInstanceOf(NumberFormatException.class);
    }

    @Test
    void failingSinkFunctionIsNoLoss() {
        test.toSink(() -> query("select id from legder")).patience(Duration.ofSeconds(3));

        assertThatThrownBy(() -> verdict((order, database, producer) -> run(database, BOOK, order.value())))
                .hasMessageContainingAll("The test's own function cannot read the sink", "LEGDER");
    }

    @Test
    void repeatedTestWithoutAKillFails() throws Exception {
        KillVerdict verdict = repeat(
                KillTest.on(cluster).timeLimit(Duration.ZERO),
                (order, database, producer) -> run(database, BOOK, order.value()));

        assertThatThrownBy(verdict::assertHolds).hasMessageContainingAll("0 of 0", "not tried: KILL");
    }

    @Test
    void repeatedTestWhoseOutputNoKillCutsFails() throws Exception {
        KillVerdict verdict = repeat(
                KillTest.on(cluster).client("billing"),
                (order, database, producer) -> run(direct, BOOK, order.value()));

        assertThat(verdict.kills()).isNotEmpty();
        assertThatThrownBy(verdict::assertHolds).hasMessageContaining("a killed instance could go on writing");
    }

    /** Each request is one byte for the verb and one for the number, and is answered with one byte. */
    @Test
    void mistakeAfterTenRequestsInAnUnknownProtocolIsFound() throws Exception {
        Set<Integer> claimed = ConcurrentHashMap.newKeySet();
        List<String> booked = new CopyOnWriteArrayList<>();
        try (ServerSocket service = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> serve(service, claimed, booked)).start();
            test.toSink(() -> booked)
                    .onlyTrial("a kill after the 11th request to store")
                    .pipeline(1, instance -> {
                        InetSocketAddress address = instance.addressOf("store", "127.0.0.1", service.getLocalPort());
                        return handling((order, database, producer) -> {
                                    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
                                        for (char verb : "??????????!=".toCharArray()) {
                                            socket.getOutputStream().write(new byte[] {
                                                (byte) verb, (byte) Integer.parseInt(order.value())
                                            });
                                            if (!new DataInputStream(socket.getInputStream()).readBoolean()) {
                                                return;
                                            }
                                        }
                                    }
                                })
                                .create(instance);
                    });

            ExactlyOnceVerdict verdict = test.verdict();

            assertThat(verdict.kinds()).as(verdict.report()).containsExactly(Finding.Kind.LOST);
        }
    }

    private static void serve(ServerSocket service, Set<Integer> claimed, List<String> booked) {
        while (!service.isClosed()) {
            try (Socket client = service.accept()) {
                DataInputStream in = new DataInputStream(client.getInputStream());
                while (true) {
                    int verb = in.readUnsignedByte();
                    int number = in.readUnsignedByte();
                    boolean goesOn = verb == '?' || (verb == '!' ? claimed.add(number) : booked.add("" + number));
                    client.getOutputStream().write(goesOn ? 1 : 0);
                }
            } catch (IOException e) {
                // The client is done, or was killed.
            }
        }
    }
}
