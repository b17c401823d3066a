package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.TransactionHandle;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests assertions that must stay true. Each change happens between two looks, so no look sees one that is undone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ThroughoutIT {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration LONG = Duration.ofMinutes(10);

    private final AtomicInteger topics = new AtomicInteger();
    private Cluster cluster;

    @BeforeAll
    void start() {
        cluster = Cluster.builder().brokers(2).start();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @Test
    void passesOnlyAfterTheWholeTime() {
        PartitionHandle orders = newPartition();
        OpenTransaction open = cluster.transactions().open("whole", orders, "one");
        long startNanos = System.nanoTime();

        assertThat(orders).throughout(Duration.ofMillis(200)).hasLastStableOffset(0);

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
        open.abort();
    }

    @Test
    void failsAsSoonAsALookSeesTheChange() {
        PartitionHandle orders = newPartition();
        OpenTransaction open = cluster.transactions().open("seen", orders, "one");

        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() ->
                        assertThat(orders).waiting(changing(LONG, open::commit)).hasLastStableOffset(0))
                .withMessageStartingWith(
                        "\nExpecting last stable offset of " + orders + " to stay:\n  0\nbut it was:\n  2")
                .withMessageContaining(" of 600000 ms.");
    }

    @Test
    void failsIfItIsNotTrueAtTheStartOrCannotBeSeen() {
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> assertThat(newPartition()).throughout(LONG).hasHighWatermark(1))
                .withMessageContaining("from the start. To wait until it holds, use eventually() first");
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() ->
                        assertThat(cluster.topic("mistyped")).throughout(LONG).hasNoRecords())
                .withMessageContaining("there is no such topic");
    }

    @Test
    void refusesWhatWouldCheckNothing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> assertThat(cluster).throughout(Duration.ZERO));
        assertThatIllegalStateException()
                .isThrownBy(() -> assertThat(cluster).throughout(SHORT).eventually());
        assertThat(cluster).throughout(SHORT).hasController(1001).eventually().hasController(1001);
    }

    @Test
    void beginsWhenTheInputIsProcessed() {
        PartitionHandle input = newPartition();
        PartitionHandle output = newPartition();
        var producer = cluster.clients().producer(String.class, String.class);
        var consumer = cluster.clients().consumer(String.class, String.class, Map.of("group.id", "processing"));
        producer.send(new ProducerRecord<>(input.topic(), "ignored"));
        consumer.subscribe(List.of(input.topic()));
        assertThat(Wait.upTo(Duration.ofSeconds(60), "the input")
                        .until(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty()))
                .isTrue();
        consumer.commitSync();
        TopicAssert processed = assertThat(cluster.topic(output.topic())).whenProcessed(input.topic());
        Runnable lateRecord = () -> {
            producer.send(new ProducerRecord<>(output.topic(), "late"));
            producer.flush();
        };

        processed.throughout(SHORT).hasNoRecords();
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> processed.waiting(changing(LONG, lateRecord)).hasNoRecords())
                .withMessageContaining("to stay:\n  0\nbut it was:\n  1");
        consumer.close();
    }

    @Test
    void findsALeaderThatWasAwayAndPassesForWhatDidNotChange() {
        PartitionHandle orders = newPartition();
        PartitionHandle others = newPartition();
        int leader = orders.leader();
        Runnable away = () -> {
            cluster.leadership().elect(orders.topic(), 0, orders.followers().get(0));
            cluster.leadership().elect(orders.topic(), 0, leader);
        };

        notices(assertThat(orders), away, it -> it.hasLeader(leader)).withMessageContaining("was:\n  " + (3 - leader));
        across(assertThat(orders), away).hasFullIsr().hasHighWatermark(0);
        across(assertThat(others), away).hasLeader(others.leader());
        across(assertThat(cluster), away).hasNoOfflinePartitions().hasRunningNodes(1, 2, 1001);
    }

    @Test
    void findsAFollowerAndAControllerThatWereOut() {
        try (Cluster own = Cluster.builder().brokers(2).topic("orders").start()) {
            PartitionHandle orders = own.partition("orders", 0);
            int leader = orders.leader();
            Runnable restart = () -> {
                own.broker(orders.followers().get(0)).stop();
                own.heal();
                assertThat(orders).eventually().hasFullIsr();
            };
            Runnable pause = () -> {
                own.broker(leader).pause();
                own.broker(leader).resume();
            };
            Runnable election = () -> {
                own.node(1001).stop();
                own.heal();
            };

            notices(assertThat(orders), restart, it -> it.hasIsr(1, 2))
                    .withMessageContaining("was:\n  [" + leader + "]");
            notices(assertThat(own), restart, ClusterAssert::hasNoUnderReplicatedPartitions);
            notices(assertThat(own), pause, it -> it.hasRunningNodes(1, 2, 1001));
            notices(assertThat(own), election, it -> it.hasController(1001));
        }
    }

    @Test
    void findsATopicThatCameAndWent() {
        String name = newPartition().topic();
        Runnable again = () -> {
            delete(name);
            cluster.createTopic(name, topic -> topic.replicationFactor(2));
        };
        Runnable briefly = () -> {
            cluster.createTopic("brief", topic -> topic.replicationFactor(2));
            delete("brief");
        };

        notices(assertThat(cluster.topic(name)), again, TopicAssert::hasNoRecords);
        notices(assertThat(cluster.topic("brief")), briefly, TopicAssert::doesNotExist);
        across(assertThat(cluster.topic(name)), briefly).exists();
    }

    @Test
    void findsATransactionThatCameAndWent() {
        PartitionHandle orders = newPartition();
        Runnable whole =
                () -> cluster.transactions().open("short", orders, "one").commit();
        TransactionHandle transaction = cluster.transaction("short");

        notices(assertThat(orders), whole, PartitionAssert::hasNoOpenTransactions);
        notices(assertThat(transaction), whole, it -> it.hasState("CompleteCommit"));
        notices(assertThat(transaction), whole, it -> it.hasPartitions());
        across(assertThat(transaction), whole).isNotHanging();

        OpenTransaction open = cluster.transactions().open("long", orders, "one");
        across(assertThat(orders), () -> open.write("two")).hasOpenTransactions(1);
        across(assertThat(cluster.transaction("long")), () -> open.write(newPartition(), "three"))
                .hasState("Ongoing");
        across(assertThat(cluster.transaction("long")), whole).hasState("Ongoing");
        notices(
                assertThat(orders),
                () -> {
                    open.commit();
                    cluster.transactions().open("long", orders, "four");
                },
                it -> it.hasOpenTransactions(1));
    }

    @Test
    void findsAnOffsetThatWentBackAndALagThatWasWorkedOff() {
        PartitionHandle orders = newPartition();
        TopicPartition partition = new TopicPartition(orders.topic(), 0);
        var producer = cluster.clients().producer(String.class, String.class);
        var consumer = cluster.clients().consumer(String.class, String.class, Map.of("group.id", "offsets"));
        Consumer<Long> commit = offset -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
        GroupHandle group = cluster.group("offsets");
        commit.accept(0L);

        across(assertThat(group), () -> commit.accept(0L))
                .hasCommitted(orders.topic(), 0, 0)
                .hasNoLag()
                .hasState("Empty");
        notices(
                assertThat(group),
                () -> {
                    producer.send(new ProducerRecord<>(orders.topic(), "one"));
                    producer.flush();
                    commit.accept(1L);
                },
                it -> it.hasLag(orders.topic(), 0, 0));
        notices(assertThat(group), () -> List.of(0L, 1L).forEach(commit), it -> it.hasCommitted(orders.topic(), 0, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void findsAMemberThatCameAndWent(String protocol) {
        PartitionHandle orders = newPartition();
        GroupHandle group = cluster.group(protocol);
        Map<String, String> settings = Map.of("group.id", protocol, "group.protocol", protocol);
        Runnable visit = () -> {
            try (var visitor = cluster.clients().consumer(String.class, String.class, settings)) {
                visitor.subscribe(List.of(orders.topic()));
                pollUntilAssigned(visitor);
            }
            assertThat(group).eventually().hasState("Empty");
        };
        visit.run();

        notices(assertThat(group), visit, it -> it.hasState("Empty"));
        notices(assertThat(group), visit, it -> it.hasMembers(0)).withMessageContaining("was:\n  1");
        try (var member = cluster.clients().consumer(String.class, String.class, settings)) {
            member.subscribe(List.of(orders.topic()));
            pollUntilAssigned(member);
            assertThat(group).eventually().hasState("Stable");
            Runnable rejoin = () -> {
                member.unsubscribe();
                member.subscribe(List.of(orders.topic()));
                pollUntilAssigned(member);
                assertThat(group).eventually().hasState("Stable");
            };

            across(assertThat(group), member::commitSync).hasState("Stable").hasMembers(1);
            across(assertThat(group), rejoin).hasType(protocol);
            notices(assertThat(group), rejoin, it -> it.hasState("Stable"));
            notices(assertThat(group), rejoin, it -> it.hasAssigned(orders.toString()));
        }
    }

    private static void pollUntilAssigned(org.apache.kafka.clients.consumer.Consumer<?, ?> consumer) {
        assertThat(Wait.upTo(Duration.ofSeconds(60), "an assignment").until(() -> {
                    consumer.poll(Duration.ofMillis(10));
                    return !consumer.assignment().isEmpty();
                }))
                .isTrue();
    }

    private PartitionHandle newPartition() {
        String name = "orders" + topics.incrementAndGet();
        cluster.createTopic(name, topic -> topic.replicationFactor(2));
        return cluster.partition(name, 0);
    }

    private void delete(String topic) {
        cluster.clients()
                .admin()
                .deleteTopics(List.of(topic))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        assertThat(cluster.topic(topic)).eventually().doesNotExist();
    }

    /** Expects that an assertion fails for a change that no look has seen. */
    private static <A extends WaitingAssert<A, ?>> ThrowableAssertAlternative<AssertionError> notices(
            A subject, Runnable change, Consumer<A> assertion) {
        return assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> assertion.accept(across(subject, change)))
                .withMessageContaining("for a moment within 20 ms");
    }

    private static <A extends WaitingAssert<A, ?>> A across(A subject, Runnable change) {
        return subject.waiting(changing(SHORT, change));
    }

    /** Returns {@link Throughout}, with a change before its third look: the first that follows one within its time. */
    private static Patience changing(Duration time, Runnable change) {
        return new Patience() {
            @Override
            public Patience resting() {
                return this;
            }

            @Override
            public Patience every(Duration interval) {
                return this;
            }

            @Override
            public <S> @Nullable UnmetExpectation await(Subject<S> subject, Expectation<S> expectation) {
                AtomicInteger looks = new AtomicInteger();
                Subject<S> changed = new Subject<>(
                        subject.name(),
                        subject.kind(),
                        subject.cluster(),
                        () -> {
                            if (looks.incrementAndGet() == 3) {
                                change.run();
                            }
                            return subject.look().get();
                        },
                        subject.absence(),
                        subject.goneSince(),
                        subject.topic(),
                        subject.past());
                return new Throughout(time).await(changed, expectation);
            }
        };
    }
}
