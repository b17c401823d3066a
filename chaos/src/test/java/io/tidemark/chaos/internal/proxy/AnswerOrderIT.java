package io.tidemark.chaos.internal.proxy;

import static io.tidemark.chaos.internal.proxy.NumberedProtocol.KAFKA;
import static io.tidemark.chaos.internal.proxy.NumberedProtocol.REPLACED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends several requests at a time through a gateway, while a seed chooses the faults and when the server answers. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AnswerOrderIT {
    private static final int SEEDS = 100;
    private static final int REQUESTS = 10;
    private static final int MOVES = 40;
    private static final int PATIENCE_MS = 30_000;

    @ParameterizedTest
    @EnumSource
    void requestsAndAnswersKeepTheirOrderUnderAllFaults(NumberedProtocol protocol) throws Exception {
        try (Cluster cluster = Cluster.builder().start();
                Gateways gateways = new Gateways(cluster);
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(Gateway.HOST))) {
            List<Trial> trials = new ArrayList<>();
            for (int seed = 0; seed < SEEDS; seed++) {
                Trial trial = new Trial(protocol, gateways, seed);
                trial.check(server);
                trials.add(trial);
            }
            assertThat(trials)
                    .as("the trials, of which some must compare all answers after a refusal")
                    .anyMatch(trial -> !trial.isBroken && !trial.refused.isEmpty());
            gateways.requireAlive();
        }
    }

    /** One connection. The faults run on the loop of the gateways. */
    private static final class Trial {
        private final NumberedProtocol protocol;
        private final Gateways gateways;
        private final Gateway gateway;
        private final int seed;
        private final SplittableRandom moves;
        private final SplittableRandom atRequests;
        private final SplittableRandom atAnswers;
        private final Semaphore mayAnswer = new Semaphore(0);
        private final List<Exchange> exchanges = new ArrayList<>();
        private final Set<Integer> refused = new HashSet<>();
        private volatile boolean isBroken;

        Trial(NumberedProtocol protocol, Gateways gateways, int seed) {
            this.protocol = protocol;
            this.gateways = gateways;
            this.gateway = gateways.open(seed);
            this.seed = seed;
            this.moves = new SplittableRandom(seed);
            this.atRequests = moves.split();
            this.atAnswers = moves.split();
        }

        void check(ServerSocket server) throws Exception {
            int port = protocol == KAFKA
                    ? gateways.call(() -> gateway.portTo(Gateway.HOST, server.getLocalPort()))
                    : gateway.addressOf("shop", Gateway.HOST, server.getLocalPort())
                            .getPort();
            if (moves.nextBoolean()) {
                gateway.failRequestsAtCut();
            }
            gateways.intercept(this::disturb);
            try (Socket client = new Socket(Gateway.HOST, port);
                    Socket served = server.accept()) {
                client.setSoTimeout(PATIENCE_MS);
                client.setTcpNoDelay(true);
                served.setTcpNoDelay(true);
                Future<List<Integer>> requests = inThread(() -> serve(served));
                Future<List<Integer>> answers = inThread(() -> readAnswers(client));

                play(client);

                assertOrder(
                        "answers",
                        answers.get(),
                        IntStream.range(0, REQUESTS)
                                .map(number -> protocol != KAFKA && refused.contains(number) ? REPLACED : number));
                gateways.run(gateway::cut);
                assertOrder(
                        "requests",
                        requests.get(),
                        IntStream.range(0, REQUESTS).filter(number -> !refused.contains(number)));
            }
        }

        private void assertOrder(String what, List<Integer> actual, IntStream all) {
            assertThat(actual)
                    .as("the %s of seed %d, of which %s are refused", what, seed, refused)
                    .isEqualTo(all.limit(isBroken ? actual.size() : REQUESTS)
                            .boxed()
                            .toList());
        }

        private void play(Socket client) throws IOException {
            int sent = 0;
            for (int move = 0; move < MOVES || sent < REQUESTS; move++) {
                if (sent < REQUESTS && moves.nextInt(3) == 0) {
                    send(client, sent++);
                }
                if (moves.nextInt(4) == 0) {
                    mayAnswer.release();
                }
                gateways.run(() -> disturbGateway(moves));
            }
            gateways.intercept(exchange -> {});
            gateways.run(gateway::resume);
            mayAnswer.release(REQUESTS);
        }

        private void send(Socket client, int number) throws IOException {
            try {
                client.getOutputStream().write(protocol.request(number));
            } catch (IOException e) {
                if (!isBroken) {
                    throw e;
                }
            }
        }

        private void disturb(Exchange exchange) {
            SplittableRandom random = exchange.isAnswered() ? atAnswers : atRequests;
            if (random.nextInt(3) == 0) {
                exchange.hold();
            }
            if (!exchange.isAnswered()) {
                if (random.nextInt(3) == 0) {
                    refused.add(exchanges.size());
                    if (protocol == KAFKA) {
                        exchange.refuse(ErrorCode.NOT_ENOUGH_REPLICAS);
                    } else {
                        exchange.fail();
                    }
                }
                exchanges.add(exchange);
            }
            disturbGateway(random);
        }

        private void disturbGateway(SplittableRandom random) {
            switch (random.nextInt(10)) {
                case 0 -> gateway.pause();
                case 1, 2 -> gateway.resume();
                case 3 -> exchanges.stream().findFirst().ifPresent(gateway::resume);
                default -> {}
            }
            switch (random.nextInt(500)) {
                case 0, 1 -> breakBy(gateway::cut);
                case 2 -> breakBy(() -> gateway.reachable(false));
                case 3 -> exchanges.stream().findFirst().ifPresent(any -> breakBy(any::disconnect));
                default -> {}
            }
        }

        private void breakBy(Runnable fault) {
            isBroken = true;
            fault.run();
        }

        private List<Integer> serve(Socket served) throws InterruptedException {
            List<Integer> numbers = new ArrayList<>();
            try {
                DataInputStream in = new DataInputStream(served.getInputStream());
                while (true) {
                    int number = protocol.readRequest(in);
                    if (number != REPLACED) {
                        numbers.add(number);
                    }
                    mayAnswer.acquire();
                    served.getOutputStream().write(protocol.answer(number));
                }
            } catch (IOException ended) {
                return numbers;
            }
        }

        private List<Integer> readAnswers(Socket client) {
            List<Integer> numbers = new ArrayList<>();
            try {
                DataInputStream in = new DataInputStream(client.getInputStream());
                while (numbers.size() < REQUESTS) {
                    numbers.add(protocol.readAnswer(in));
                }
                return numbers;
            } catch (IOException ended) {
                return numbers;
            }
        }

        private static <T> Future<T> inThread(Callable<T> work) {
            FutureTask<T> task = new FutureTask<>(work);
            new Thread(task, "answer-order").start();
            return task;
        }
    }
}
