package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.requests.AffectedRequest;
import io.tidemark.requests.RequestFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

/** Tests request faults with Kafka's own clients: how the clients react, and what the brokers' logs contain. */
class RequestFaultIT extends ThreeBrokers {
    private static final Map<String, String> PLAIN = Map.of("enable.idempotence", "false", "acks", "all");

    private Producer<String, String> producer(String clientId, Map<String, String> settings) {
        Map<String, String> all = new java.util.HashMap<>(settings);
        all.put("client.id", clientId);
        all.put("retry.backoff.ms", "20");
        return cluster.clients().producer(String.class, String.class, all);
    }

    @Test
    void anErrorInThePlaceOfTheWork() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("refused", Map.of());
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault fault = chaos.requests()
                    .on(ApiKey.PRODUCE)
                    .fromClient("refused")
                    .toBroker(1)
                    .topic(topic)
                    .once()
                    .answer(ErrorCode.POLICY_VIOLATION);

            assertThatThrownBy(() -> done(send(producer, topic)))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(PolicyViolationException.class);

            assertThat(cluster.partition(topic, 0)).hasLogEndOffset(1, 0);
            assertThat(fault.affectedRequests()).singleElement().satisfies(request -> {
                assertThat(request.clientId()).isEqualTo("refused");
                assertThat(request.nodeId()).isEqualTo(1);
                assertThat(request.about()).isEqualTo(topic + "-0");
            });
            assertThat(done(send(producer, topic)).offset()).isZero();
            assertThat(chaos.declared())
                    .singleElement()
                    .asString()
                    .contains("POLICY_VIOLATION", "triggered once", "refused");
            assertThat(cluster.timeline())
                    .anySatisfy(event -> assertThat(event.text()).contains("triggered by PRODUCE"));
        }
    }

    @Test
    void aLostAcknowledgementIsADuplicateWithoutIdempotenceAndNoneWithIt() throws Exception {
        String plain = topic();
        String idempotent = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests().on(ApiKey.PRODUCE).topic(plain).once().loseAnswer();
            chaos.requests().on(ApiKey.PRODUCE).topic(idempotent).once().loseAnswer();

            done(send(producer("plain", PLAIN), plain));
            done(send(producer("idempotent", Map.of("enable.idempotence", "true")), idempotent));
        }

        assertThat(cluster.partition(plain, 0)).eventually().hasHighWatermark(2);
        assertThat(cluster.partition(idempotent, 0)).eventually().hasHighWatermark(1);
    }

    @Test
    void laterBatchesOfANewProducerDoNotOvertakeItsRefusedFirstBatch() throws Exception {
        String topic = topic();
        done(send(producer("earlier", PLAIN), topic));
        Producer<String, String> producer = producer("new", Map.of("enable.idempotence", "true", "batch.size", "0"));
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault held =
                    chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().hold();
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().answer(ErrorCode.NOT_ENOUGH_REPLICAS);
            List<Future<RecordMetadata>> sent =
                    Stream.generate(() -> send(producer, topic)).limit(10).toList();
            await("five requests under way")
                    .atMost(SOON)
                    .until(() -> held.triggerCount() == 1
                            && producer.metrics().values().stream()
                                    .anyMatch(
                                            metric -> metric.metricName().name().equals("requests-in-flight")
                                                    && (double) metric.metricValue() >= 5));

            held.heal();

            for (int i = 0; i < sent.size(); i++) {
                assertThat(done(sent.get(i)).offset()).isEqualTo(i + 1);
            }
        }
    }

    @Test
    void anErrorAfterTheWorkWasDone() throws Exception {
        String topic = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests()
                    .on("PRODUCE")
                    .topic(topic)
                    .times(2)
                    .answerAfterwards(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

            assertThat(done(send(producer("told-wrong", PLAIN), topic)).offset())
                    .isEqualTo(2);
        }

        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(3);
    }

    @Test
    void aBarrierBeforeTheWorkAndOneAfterIt() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("patient", Map.of("max.in.flight.requests.per.connection", "1"));
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault before =
                    chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().hold();
            Future<RecordMetadata> first = send(producer, topic);
            before.awaitTriggered(SOON);
            assertThat(before.waiting()).isEqualTo(1);
            assertThat(cluster.partition(topic, 0)).hasLogEndOffset(1, 0);
            assertThat(first.isDone()).isFalse();

            before.release();
            assertThat(done(first).offset()).isZero();

            RequestFault after =
                    chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().holdAnswer();
            Future<RecordMetadata> second = send(producer, topic);
            assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(2);
            after.awaitTriggered(SOON);
            assertThat(second.isDone()).isFalse();

            after.heal();
            assertThat(done(second).offset()).isEqualTo(1);
        }
    }

    @Test
    void aRequestThatIsHandledTwice() throws Exception {
        String topic = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().duplicate();

            assertThat(done(send(producer("doubled", PLAIN), topic)).offset()).isEqualTo(1);
        }

        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(2);
    }

    @Test
    void aRequestThatIsNeverAnswered() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer(
                "unanswered",
                Map.of(
                        "request.timeout.ms",
                        "3000",
                        "delivery.timeout.ms",
                        "4000",
                        "linger.ms",
                        "0",
                        "retries",
                        "0",
                        "enable.idempotence",
                        "false"));
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).leaveUnanswered();

            assertThatThrownBy(() -> done(send(producer, topic))).hasCauseInstanceOf(TimeoutException.class);
            assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(1);
        }

        assertThat(done(send(producer, topic)).offset()).isEqualTo(1);
    }

    @Test
    void aClosedConnectionIsOpenedAgain() throws Exception {
        String topic = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().closeConnection();
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().resetConnection();

            assertThat(done(send(producer("thrown-out", PLAIN), topic)).offset())
                    .isZero();
        }

        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(1);
    }

    @Test
    void aDelayIsAtLeastWhatItSays() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("late", Map.of());
        try (Chaos chaos = Chaos.on(cluster)) {
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).delay(Duration.ofMillis(100), Duration.ofMillis(50));
            chaos.requests().on(ApiKey.PRODUCE).topic(topic).delayAnswer(Duration.ofMillis(100));
            long before = System.nanoTime();

            done(send(producer, topic));

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofMillis(190));
        }
    }

    @Test
    void isTriggeredOnlyByRequestsThatItCovers() throws Exception {
        String topic = topic();
        AtomicBoolean isTime = new AtomicBoolean();
        Producer<String, String> one = producer("one", Map.of("linger.ms", "0"));
        Producer<String, String> other = producer("other", Map.of());
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault third = chaos.requests()
                    .on(ApiKey.PRODUCE)
                    .fromClient("one")
                    .topic(topic)
                    .onNumber(3)
                    .answer(ErrorCode.POLICY_VIOLATION);
            RequestFault later = chaos.requests()
                    .on(ApiKey.PRODUCE)
                    .fromClient("other")
                    .partition(topic, 0)
                    .when(isTime::get)
                    .answer(ErrorCode.POLICY_VIOLATION);
            RequestFault elsewhere = chaos.requests()
                    .on(ApiKey.PRODUCE)
                    .topic(topic)
                    .toBroker(2)
                    .closeConnection()
                    .maybe();

            done(send(other, topic));
            done(send(one, topic));
            done(send(one, topic));
            assertThatThrownBy(() -> done(send(one, topic))).hasCauseInstanceOf(PolicyViolationException.class);
            done(send(one, topic));
            isTime.set(true);
            assertThatThrownBy(() -> done(send(other, topic))).hasCauseInstanceOf(PolicyViolationException.class);

            assertThat(third.triggerCount()).isEqualTo(1);
            assertThat(later.triggerCount()).isEqualTo(1);
            assertThat(elsewhere.triggerCount()).isZero();
        }
        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(4);
    }

    @Test
    void aProbabilityAffectsTheSameRequestsWithTheSameSeed() throws Exception {
        List<Boolean> once = refusals(0.5, 42);

        assertThat(once).contains(true, false);
        assertThat(refusals(0.5, 42)).isEqualTo(once);
        assertThat(refusals(0.5, 43)).isNotEqualTo(once);
    }

    /** Sends 20 records and returns for each whether it was rejected. */
    private List<Boolean> refusals(double probability, long seed) throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("seed-" + seed + "-" + topic, Map.of("linger.ms", "0"));
        List<Boolean> refused = new ArrayList<>();
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault fault = chaos.requests()
                    .on(ApiKey.PRODUCE)
                    .topic(topic)
                    .withProbability(probability, seed)
                    .answer(ErrorCode.POLICY_VIOLATION);
            for (int i = 0; i < 20; i++) {
                try {
                    done(send(producer, topic));
                    refused.add(false);
                } catch (ExecutionException e) {
                    assertThat(e).hasCauseInstanceOf(PolicyViolationException.class);
                    refused.add(true);
                }
            }
            long accepted = refused.stream().filter(one -> !one).count();
            assertThat(fault.triggerCount()).isEqualTo(20 - accepted);
            assertThat(cluster.partition(topic, 0)).hasLogEndOffset(1, accepted);
            fault.heal();
            for (int i = 0; i < 5; i++) {
                done(send(producer, topic));
            }
        }
        return refused;
    }

    @Test
    void theHighWatermarkIsHeldAndConsumersSeeNoMore() throws Exception {
        String topic = topic();
        TopicPartition partition = new TopicPartition(topic, 0);
        Producer<String, String> producer = producer("alone", Map.of("acks", "1", "enable.idempotence", "false"));
        done(send(producer, topic));
        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(1);
        Consumer<String, String> reader = cluster.clients().consumer(String.class, String.class);
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault held = chaos.holdHighWatermark(topic, 0);

            assertThat(done(send(producer, topic)).offset()).isEqualTo(1);
            held.awaitTriggered(2, SOON);

            assertThat(cluster.partition(topic, 0))
                    .hasLogEndOffset(1, 2)
                    .hasHighWatermark(1)
                    .hasIsr(1, 2, 3);
            assertThat(reader.endOffsets(List.of(partition), SOON)).containsEntry(partition, 1L);
            held.heal();

            assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(2);
            assertThat(reader.endOffsets(List.of(partition), SOON)).containsEntry(partition, 2L);
        }
    }

    @Test
    void aFetchIsKnownByItsSession() {
        String fetched = topic();
        TopicPartition partition = new TopicPartition(fetched, 0);
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("client.id", "reader"));
        consumer.assign(List.of(partition));
        // This starts the fetch session before the fault is declared.
        consumer.poll(Duration.ofMillis(700));
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault fault = chaos.requests()
                    .on(ApiKey.FETCH)
                    .fromClient("reader")
                    .partition(fetched, 0)
                    .answer(ErrorCode.TOPIC_AUTHORIZATION_FAILED);

            assertThatThrownBy(() -> {
                        long deadline = System.nanoTime() + SOON.toNanos();
                        while (System.nanoTime() < deadline) {
                            consumer.poll(Duration.ofMillis(100));
                        }
                    })
                    .isInstanceOf(TopicAuthorizationException.class);

            assertThat(fault.affectedRequests())
                    .extracting(AffectedRequest::about)
                    .isNotEmpty()
                    .containsOnly(fetched + "-0");
        }
    }

    /**
     * spring-cloud-stream#2209, KAFKA-8052: after a lost response, the fetch session of the broker was a step ahead of
     * the client's. The client then has to fetch all partitions again, and must not skip a record.
     */
    @Test
    void aLostFetchResponseSkipsNoRecord() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("writer", Map.of("linger.ms", "0"));
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("client.id", "loser"));
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        List<Long> offsets = new ArrayList<>();
        done(send(producer, topic));
        pollUntil(consumer, offsets, 1);
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault fault = chaos.requests()
                    .on(ApiKey.FETCH)
                    .fromClient("loser")
                    .times(2)
                    .loseAnswer();
            for (int i = 1; i < 10; i++) {
                done(send(producer, topic));
            }
            pollUntil(consumer, offsets, 10);
            fault.awaitTriggered(SOON);
        }

        assertThat(offsets).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
    }

    private static void pollUntil(Consumer<String, String> consumer, List<Long> offsets, int count) {
        long deadline = System.nanoTime() + SOON.toNanos();
        while (offsets.size() < count && System.nanoTime() < deadline) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
        }
    }

    @Test
    void aConsumerSkipsRecordsThatArriveAfterLaterOnes() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("in-order", Map.of("linger.ms", "0"));
        for (String value : List.of("first", "second", "third")) {
            done(producer.send(new ProducerRecord<>(topic, 0, "key", value)));
        }
        assertThat(cluster.partition(topic, 0)).eventually().hasHighWatermark(3);
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("client.id", "confused"));
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        consumer.seekToBeginning(consumer.assignment());
        List<String> polled = new ArrayList<>();
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault fault = chaos.requests()
                    .fromClient("confused")
                    .partition(topic, 0)
                    .once()
                    .answerOutOfOrder();

            long deadline = System.nanoTime() + SOON.toNanos();
            while (consumer.position(new TopicPartition(topic, 0)) < 3 && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> polled.add(record.value()));
            }

            assertThat(fault.triggerCount()).isEqualTo(1);
        }
        // After the last batch of the answer, which is the first of the log, the consumer continues at offset 1.
        assertThat(polled).containsExactly("third", "second", "third");
    }

    @Test
    void requestsBetweenNodesAreAffectedOnlyIfDeclared() {
        String topic = topic();
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault fetches =
                    chaos.requests().on(ApiKey.FETCH).fromNodes(3).toBroker(1).cutOff();

            send(producer("sender", Map.of("acks", "1", "enable.idempotence", "false")), topic);

            assertThat(cluster.partition(topic, 0)).eventually().hasLogEndOffset(2, 1);
            fetches.awaitTriggered(SOON);
            assertThat(cluster.partition(topic, 0)).hasLogEndOffset(3, 0);
            assertThat(fetches.affectedRequests())
                    .extracting(AffectedRequest::clientId)
                    .containsOnly("node-3-replica-fetcher");
        }

        assertThat(cluster.partition(topic, 0)).eventually().hasLogEndOffset(3, 1);
    }

    @Test
    void aFaultCanBeTriggeredShortlyAfterTheLastAssertion() throws Exception {
        String topic = topic();
        Producer<String, String> producer = producer("late", Map.of());
        done(send(producer, topic));
        RequestFault fault;
        CompletableFuture<Future<RecordMetadata>> sent;
        try (Chaos chaos = Chaos.on(cluster)) {
            fault = chaos.requests().on(ApiKey.PRODUCE).topic(topic).once().loseAnswer();
            sent = CompletableFuture.supplyAsync(
                    () -> send(producer, topic), CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        }

        assertThat(fault.triggerCount()).isEqualTo(1);
        assertThat(sent.join()).succeedsWithin(SOON);
    }

    @Test
    void aFaultThatIsNeverTriggeredFailsTheTestAndSaysSo() {
        assertThatThrownBy(() -> {
                    try (Chaos chaos = Chaos.on(cluster)) {
                        chaos.requests()
                                .on(ApiKey.END_TXN)
                                .transactionalId("payments")
                                .once()
                                .hold();
                        chaos.requests().on(ApiKey.JOIN_GROUP).hold().maybe();
                        chaos.cut(1, 2);
                        chaos.healLinks().maybe();
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("A fault was never triggered")
                .hasMessageContaining("hold: END_TXN transactional id payments once never triggered")
                .hasMessageContaining("hold: JOIN_GROUP never triggered, which is allowed");
    }

    @Test
    void aNodeThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> Chaos.on(cluster).requests().toBroker(9))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("There is no node [9]");
        assertThatThrownBy(() -> Chaos.on(cluster).requests().on("PRODUCER"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Kafka has no API [PRODUCER]");
    }
}
