package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.TopicHandle;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.Condition;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** Finds every public method of AssertJ's base class. Each one honours the waits, unless a list here says why it need not. */
@Timeout(120)
class InheritedMethodsIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(1);

    private static final Set<String> CHECK_NOTHING = namesIn("""
            as describedAs descriptionText getWritableAssertionInfo overridingErrorMessage withFailMessage withRepresentation
            withThreadDumpOnError usingComparator usingDefaultComparator usingEquals equals hashCode""");

    /** The identity, the class and the name of a handle are no state of the cluster. */
    private static final Set<String> CHECK_ONLY_THE_HANDLE = namesIn("""
            isNull isNotNull isSameAs isNotSameAs hasSameHashCodeAs doesNotHaveSameHashCodeAs hasToString doesNotHaveToString
            isInstanceOf isNotInstanceOf isInstanceOfAny isNotInstanceOfAny isExactlyInstanceOf isNotExactlyInstanceOf
            isOfAnyClassIn isNotOfAnyClassIn hasSameClassAs doesNotHaveSameClassAs""");

    /** A wait before one of these is unused, which causes a warning. */
    private static final Set<String> LEAVE_THE_CHAIN = namesIn("actual asInstanceOf asList asString");

    private static Cluster cluster;
    private final AtomicInteger looks = new AtomicInteger();

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .config("remote.log.storage.system.enable", "true")
                .topic("orders")
                .topic("unread")
                .topic("bills")
                .start();
        var producer = cluster.clients().producer(String.class, String.class);
        Stream.of("unread", "orders")
                .forEach(topic -> assertThat(producer.send(new ProducerRecord<>(topic, "1")))
                        .succeedsWithin(LONG));
        var billing = cluster.clients().consumer(String.class, String.class, Map.of("group.id", "billing"));
        billing.subscribe(List.of("orders"));
        assertThat(billing.poll(LONG)).hasSize(1);
        billing.commitSync();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    static Stream<Method> lookingAtTheState() {
        return Stream.of(AbstractAssert.class.getMethods())
                .filter(method -> !method.isBridge()
                        && !Modifier.isStatic(method.getModifiers())
                        && method.getDeclaringClass() != Object.class)
                .filter(method -> Stream.of(CHECK_NOTHING, CHECK_ONLY_THE_HANDLE, LEAVE_THE_CHAIN)
                        .noneMatch(names -> names.contains(method.getName())));
    }

    @ParameterizedTest
    @MethodSource("lookingAtTheState")
    void looksOnceWithoutAWait(Method method) throws Throwable {
        call(method, assertThat(bills()), () -> looks.incrementAndGet() == 1);
        assertThatThrownBy(() -> call(method, assertThat(bills()), () -> false)).isInstanceOf(AssertionError.class);
    }

    @ParameterizedTest
    @MethodSource("lookingAtTheState")
    void honoursEventually(Method method) throws Throwable {
        for (WaitingAssert<?, ?> each : ofEachKind()) {
            looks.set(0);
            call(method, each.eventually(LONG), () -> looks.incrementAndGet() > 2);
        }
        assertThatThrownBy(() -> call(method, assertThat(bills()).eventually(SHORT), () -> false))
                .hasMessageContaining("after 1 ms");
    }

    @ParameterizedTest
    @MethodSource("lookingAtTheState")
    void honoursThroughout(Method method) throws Throwable {
        for (WaitingAssert<?, ?> each : ofEachKind()) {
            looks.set(0);
            assertThatThrownBy(() -> call(method, each.throughout(LONG), () -> looks.incrementAndGet() < 4))
                    .hasMessageContaining("to stay");
        }
        call(method, assertThat(bills()).throughout(SHORT), () -> true);
    }

    @ParameterizedTest
    @MethodSource("lookingAtTheState")
    void honoursWhenProcessed(Method method) throws Throwable {
        assertThatThrownBy(
                        () -> call(method, assertThat(bills()).eventually(SHORT).whenProcessed("unread"), () -> true))
                .hasMessageContaining("Topic bills was not checked");
        call(method, assertThat(bills()).whenProcessed("orders"), () -> true);
        assertThatThrownBy(() -> call(method, assertThat(bills()).whenProcessed("orders"), () -> false))
                .hasMessageContaining("the given condition of bills to be");
    }

    @Test
    void exceptionIsRetriedAndTheLastOneIsThrown() {
        assertThat(bills()).eventually(LONG).matches(same -> 1 / looks.getAndIncrement() == 1);

        assertThatThrownBy(() -> assertThat(bills())
                        .eventually(SHORT)
                        .matches(topic -> topic.committedRecords().get(0).offset() == 0))
                .isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void assumptionSkipsTheTestAtOnce() {
        assertThatThrownBy(() -> assertThat(bills())
                        .eventually(LONG)
                        .satisfies(same -> Assumptions.assumeTrue(looks.incrementAndGet() > 1)))
                .isInstanceOf(TestAbortedException.class);
    }

    @Test
    void softAssertionsCollectOnlyTheFinalFailure() {
        SoftAssertions softly = new SoftAssertions();

        softly.check(() -> assertThat(bills())
                .eventually(LONG)
                .satisfies(same -> SoftAssertions.assertSoftly(
                        inner -> inner.assertThat(looks.incrementAndGet()).isEqualTo(3))));
        softly.check(() -> assertThat(bills())
                .as("billing")
                .eventually(SHORT)
                .satisfies(topic -> assertThat(topic).hasRecords(1)));

        assertThat(softly.errorsCollected()).hasSize(1);
        assertThat(softly.errorsCollected().get(0)).hasMessageContainingAll("[billing]", "count of records");
    }

    private static TopicHandle bills() {
        return cluster.topic("bills");
    }

    private static List<WaitingAssert<?, ?>> ofEachKind() {
        PartitionHandle orders = cluster.partition("orders", 0);
        return List.of(
                assertThat(cluster),
                assertThat(bills()),
                assertThat(orders),
                assertThat(orders.segments(1)),
                assertThat(orders.tiers()),
                assertThat(cluster.group("billing")),
                assertThat(cluster.metrics()),
                assertThat(cluster.transaction("payments")));
    }

    /** Calls the method with arguments that make it pass exactly if the given condition holds. */
    private static void call(Method method, AbstractAssert<?, ?> chain, BooleanSupplier holds) throws Throwable {
        Predicate<Object> predicate =
                any -> holds.getAsBoolean() != method.getName().contains("Not");
        ThrowingConsumer<Object> consumer =
                any -> assertThat(predicate.test(any)).isTrue();
        Map<Class<?>, Object> arguments = Map.of(
                Predicate.class,
                predicate,
                Condition.class,
                new Condition<>(predicate, "given"),
                Consumer.class,
                consumer,
                Consumer[].class,
                new Consumer<?>[] {consumer},
                ThrowingConsumer[].class,
                new ThrowingConsumer<?>[] {consumer},
                Class.class,
                Object.class,
                String.class,
                "given",
                Object.class,
                "other",
                Object[].class,
                new Object[] {"other"},
                Iterable.class,
                List.of("other"));
        try {
            method.invoke(
                    chain.usingEquals((Object one, Object other) -> predicate.test(one)),
                    Stream.of(method.getParameterTypes()).map(arguments::get).toArray());
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static Set<String> namesIn(String text) {
        return Set.of(text.split("\\s+"));
    }
}
