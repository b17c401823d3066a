package io.tidemark.chaos.exactlyonce;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.instances.Bypasses;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.engine.sockets.CountingServer;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.requests.ClientFault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Which connections of the JVM a verdict takes for those of its application. */
@Isolated
@Timeout(120)
class UnexplainedConnectionsIT {
    private final CountingServer mail = new CountingServer();
    private final ExecutorService shared = Executors.newSingleThreadExecutor(task -> new Thread(task, "shared pool"));
    private final List<String> billed = new CopyOnWriteArrayList<>();
    private final Cluster cluster = Cluster.builder()
            .brokers(1)
            .config("group.min.session.timeout.ms", "500")
            .topic("orders")
            .topic("bills")
            .start();

    private interface Work {
        void of(Pipeline.Instance instance) throws Exception;
    }

    @BeforeEach
    void startThePool() throws Exception {
        shared.submit(() -> {}).get();
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
        shared.shutdownNow();
        mail.close();
    }

    @Test
    void asksAboutASingleTaskOfASharedPool() throws Exception {
        AtomicBoolean isFirst = new AtomicBoolean(true);

        assertThat(questionsAlone(test(instance -> {
                    if (isFirst.getAndSet(false)) {
                        shared.execute(mail::call);
                    }
                })))
                .singleElement()
                .asString()
                .contains(mail.address().getPort() + " (thread shared pool)");
    }

    @Test
    void asksAboutASharedPoolWhileOtherTestsRun() throws Exception {
        // The work makes the silences between the rounds long, so that their ends are evidence.
        Work slow = instance -> {
            shared.execute(mail::call);
            MILLISECONDS.sleep(60);
        };

        assertThat(questionsBeside(() -> {}, test(slow)))
                .singleElement()
                .asString()
                .contains(mail.address().getPort() + " (thread shared pool)");
    }

    @Test
    void asksAboutASharedPoolThatWritesToTheRealAddressOfARoutedService() throws Exception {
        assertThat(questionsAlone(test(instance -> {
                    CountingServer.call(route(instance, mail.address()));
                    shared.submit(() -> mail.call()).get();
                })))
                .anyMatch(question -> question.contains(mail.address().getPort() + " (thread shared pool)"));
    }

    @Test
    void asksNothingAboutAReaderThatUsesASharedPool() throws Exception {
        ExactlyOnce test = test(instance -> CountingServer.call(route(instance, mail.address())))
                .toSink(() -> {
                    CompletableFuture.runAsync(mail::call, shared).join();
                    return List.copyOf(billed);
                });

        assertThat(questionsAlone(test)).noneMatch(question -> question.contains("without the proxy"));
    }

    @Test
    void asksAboutTheStreamsOfAChannel() throws Exception {
        assertThat(questionsAlone(test(instance -> {
                    try (SocketChannel channel = SocketChannel.open(mail.address())) {
                        CountingServer.call(channel.socket());
                    }
                })))
                .singleElement()
                .asString()
                .contains(mail.address().getPort() + " (thread application-0)");
    }

    @Test
    void asksNothingAboutAnotherTestAndItsPool() throws Exception {
        AtomicBoolean hasInput = new AtomicBoolean();
        Runnable other = () -> {
            if (hasInput.get()) {
                mail.call();
                shared.execute(mail::call);
            }
        };

        assertThat(questionsBeside(other, test(instance -> hasInput.set(true)))).isEmpty();
        assertThat(mail.requests()).isPositive();
    }

    @Test
    void asksNothingAboutAVerdictThatKeepsTheSameRhythm() throws Exception {
        try (RunScope other = new RunScope(cluster, true);
                Gateways gateways = new Gateways(cluster)) {
            Gateway gateway = gateways.open(0);
            Bypasses.of(other).orElseThrow().watch(gateway, false);
            ExecutorService ofOtherInstance = Executors.newSingleThreadExecutor();
            gateway.threads().call(() -> ofOtherInstance.submit(() -> {}));
            try {
                assertThat(questionsAlone(test(instance -> ofOtherInstance.execute(mail::call))))
                        .isEmpty();
            } finally {
                ofOtherInstance.shutdownNow();
            }
        }
    }

    @Test
    void asksNothingAboutATimerOrAStubThatCallsOn() throws Exception {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (CountingServer ledger = new CountingServer();
                CountingServer stub = new CountingServer(ledger::call)) {
            Future<?> _ = timer.scheduleWithFixedDelay(mail::call, 1_500, 300, MILLISECONDS);

            assertThat(questionsAlone(test(instance -> CountingServer.call(route(instance, stub.address())))))
                    .noneMatch(question -> question.contains("without the proxy"));
            assertThat(ledger.requests()).isPositive();
        } finally {
            timer.shutdownNow();
        }
    }

    @Test
    void asksAboutARoutedServiceThatWasNeverReached() throws Exception {
        // It has a port, at which nobody else can listen.
        try (SocketChannel deaf =
                SocketChannel.open().bind(new InetSocketAddress(mail.address().getAddress(), 0))) {
            InetSocketAddress address = (InetSocketAddress) deaf.getLocalAddress();

            assertThat(questionsAlone(test(instance -> {
                        try {
                            CountingServer.call(route(instance, address));
                        } catch (RuntimeException e) {
                            // A mail is optional.
                        }
                    })))
                    .anyMatch(question -> question.contains("tries to reach mail"));
        }
    }

    private static InetSocketAddress route(Pipeline.Instance instance, InetSocketAddress server) {
        return instance.addressOf("mail", server.getHostString(), server.getPort());
    }

    /** Runs a verdict in the only thread of a test runner. */
    private static List<String> questionsAlone(ExactlyOnce test) throws Exception {
        FutureTask<ExactlyOnceVerdict> verdict = new FutureTask<>(test::verdict);
        new Thread(verdict, "only runner").start();
        return verdict.get().questions().stream().map(OpenQuestion::seen).toList();
    }

    /** Runs a verdict in one thread of a test runner, while its other thread repeats the step of another test. */
    private static List<String> questionsBeside(Runnable other, ExactlyOnce test) throws Exception {
        ScheduledExecutorService runner = Executors.newScheduledThreadPool(2);
        try {
            var _ = runner.scheduleWithFixedDelay(other, 0, 70, MILLISECONDS);
            return runner.submit(test::verdict).get().questions().stream()
                    .map(OpenQuestion::seen)
                    .toList();
        } finally {
            runner.shutdownNow();
        }
    }

    private ExactlyOnce test(Work forEachOrder) {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .atLeastOnce()
                .records(20)
                .only(ClientFault.KILL)
                .kills(2)
                .pipeline(
                        1,
                        instance -> new Application(instance, started -> {
                            var consumer = started.consumer(Map.of());
                            var producer = started.producer(Map.of());
                            while (!started.isOver()) {
                                for (var order : started.poll(consumer)) {
                                    forEachOrder.of(instance);
                                    billed.add(order.value());
                                    producer.send(started.processed(order)).get();
                                }
                                consumer.commitSync();
                            }
                        }));
    }
}
