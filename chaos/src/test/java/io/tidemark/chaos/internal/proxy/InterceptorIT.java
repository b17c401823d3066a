package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what an {@link Interceptor} can do to the exchanges with brokers and other services. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InterceptorIT {
    private final Cluster cluster = Cluster.builder().topic("orders").start();
    private final Gateways gateways = new Gateways(cluster);
    private final Gateway gateway = gateways.open(0);

    @AfterEach
    void close() {
        try (cluster) {
            gateways.close();
        }
    }

    @Test
    void refusesARequestBetweenOthers() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        once(
                one -> isWrite(one) && !one.isAnswered() && requests.incrementAndGet() == 2,
                one -> one.refuse(ErrorCode.INVALID_RECORD));
        try (Producer<String, String> producer = producer()) {
            Future<?> first = send(producer, "a");
            Future<?> second = send(producer, "b");
            send(producer, "c").get();
            first.get();
            assertThatThrownBy(second::get).hasCauseInstanceOf(InvalidRecordException.class);
        }
        assertThat(values()).containsExactly("a", "c");
    }

    @Test
    void laterBatchesOfANewProducerDoNotOvertakeItsRefusedFirstBatch() throws Exception {
        assertOrderAfterFirstBatch(one -> one.refuse(ErrorCode.NOT_ENOUGH_REPLICAS), one -> gateway.resume());
    }

    @Test
    void laterBatchesOfANewProducerDoNotOvertakeItsDroppedFirstBatch() throws Exception {
        assertOrderAfterFirstBatch(one -> {}, Exchange::disconnect);
    }

    /** Holds the first batch of an idempotent producer until two more are under way. */
    private void assertOrderAfterFirstBatch(Interceptor atOnce, Interceptor later) throws Exception {
        Future<Exchange> held = once(InterceptorIT::isWrite, one -> {
            one.hold();
            atOnce.on(one);
        });
        try (Producer<String, String> producer = producer(Map.of("enable.idempotence", "true"))) {
            Stream.of("a", "b", "c").forEach(value -> send(producer, value));
            Exchange first = held.get();
            await("three requests under way")
                    .until(() -> producer.metrics().values().stream()
                            .anyMatch(metric -> metric.metricName().name().equals("requests-in-flight")
                                    && (double) metric.metricValue() >= 3));
            gateways.run(() -> later.on(first));
            producer.close(Duration.ofSeconds(20));
        }
        assertThat(values()).containsExactly("a", "b", "c");
    }

    @Test
    void losesAnAnswer() throws Exception {
        once(one -> isWrite(one) && one.isAnswered(), Exchange::disconnect);
        try (Producer<String, String> producer = producer()) {
            assertThatThrownBy(send(producer, "a")::get).hasCauseInstanceOf(NetworkException.class);
            send(producer, "b").get();
        }
        assertThat(values()).containsExactly("a", "b");
    }

    @Test
    void holdsOneConnectionUntilItIsResumed() throws Exception {
        Future<?> held = once(InterceptorIT::isWrite, Exchange::hold);
        try (Producer<String, String> slow = producer();
                Producer<String, String> quick = producer()) {
            send(slow, "a");
            send(slow, "b");
            held.get();
            send(quick, "c").get();
            gateways.loop().execute(gateway::resume);
        }
        assertThat(values()).containsExactly("c", "a", "b");
    }

    @Test
    void cutDropsWhatAPauseHasHeld() throws Exception {
        Future<?> held = once(InterceptorIT::isWrite, one -> gateway.pause());
        try (Producer<String, String> producer = producer()) {
            send(producer, "a");
            held.get();
            gateways.loop().execute(gateway::cut);
        }
        assertThat(values()).isEmpty();
    }

    @Test
    void expiresTheMemberOfAShareGroup() throws Exception {
        Future<?> joined = once(one -> !gateway.groups().isEmpty(), one -> gateway.pause());
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", gateway.bootstrapServers(), "group.id", "workers"),
                        new StringDeserializer(),
                        new StringDeserializer());
                Admin admin = Admin.create(Map.<String, Object>copyOf(cluster.clientConfig()))) {
            consumer.subscribe(List.of("orders"));
            await("the join")
                    .pollInSameThread()
                    .forever()
                    .until(() -> consumer.poll(Duration.ofMillis(50)).isEmpty() && joined.isDone());

            gateways.call(gateway::expireMembers).get();

            assertThat(admin.describeShareGroups(List.of("workers")).all().get().values())
                    .singleElement()
                    .satisfies(group -> assertThat(group.members()).isEmpty());
            gateways.loop().execute(gateway::resume);
        }
    }

    @Test
    void forwardsAnyBytesAndAHalfCloseAfterAPause() throws Exception {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        Future<Exchange> held = once(one -> true, one -> gateway.pause());
        try (ServerSocket service = service();
                Socket client = connect(service);
                Socket served = service.accept()) {
            new Thread(new FutureTask<>(() -> {
                        client.getOutputStream().write(bytes);
                        client.shutdownOutput();
                        return "";
                    }))
                    .start();
            assertThat(held.get().service()).isEqualTo("cache");
            assertThat(served.getInputStream().available()).isZero();
            gateways.loop().execute(gateway::resume);

            assertThat(served.getInputStream().readAllBytes()).isEqualTo(bytes);
            served.getOutputStream().write(7);
            served.shutdownOutput();
            assertThat(client.getInputStream().readAllBytes()).containsExactly(7);
        }
    }

    @Test
    void cutDropsTheAnswerOfAServiceAndRefusesNewConnections() throws Exception {
        once(Exchange::isAnswered, one -> gateway.cut());
        try (ServerSocket service = service();
                Socket client = connect(service);
                Socket served = service.accept()) {
            client.getOutputStream().write(7);
            served.getOutputStream().write(served.getInputStream().read());

            assertThatThrownBy(() -> client.getInputStream().skipNBytes(1)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> served.getInputStream().skipNBytes(1)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> {
                        try (Socket late = connect(service)) {
                            late.getInputStream().skipNBytes(1);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    private static ServerSocket service() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getByName(Gateway.HOST));
    }

    private Socket connect(ServerSocket service) throws IOException {
        return new Socket(
                Gateway.HOST,
                gateway.addressOf("cache", Gateway.HOST, service.getLocalPort()).getPort());
    }

    private Future<Exchange> once(Predicate<Exchange> when, Interceptor action) {
        CompletableFuture<Exchange> done = new CompletableFuture<>();
        gateways.intercept(exchange -> {
            if (!done.isDone() && when.test(exchange)) {
                action.on(exchange);
                done.complete(exchange);
            }
        });
        return done;
    }

    private static boolean isWrite(Exchange exchange) {
        return exchange.apiKey() == ApiKey.PRODUCE;
    }

    /** Returns a producer that sends each record once, in a request of its own. */
    private Producer<String, String> producer() {
        return producer(Map.of("enable.idempotence", "false", "retries", "0"));
    }

    private Producer<String, String> producer(Map<String, String> more) {
        Map<String, String> config = new HashMap<>(more);
        config.put("bootstrap.servers", gateway.bootstrapServers());
        config.put("batch.size", "0");
        return cluster.clients().producer(String.class, String.class, config);
    }

    private static Future<?> send(Producer<String, String> producer, String value) {
        return producer.send(new ProducerRecord<>("orders", value.repeat(100), value));
    }

    private List<String> values() {
        return cluster.topic("orders").committedRecords().stream()
                .map(record -> String.valueOf(record.valueText()))
                .toList();
    }
}
