package io.tidemark.assertions;

import io.tidemark.assertions.RecordCheck.Claim;
import io.tidemark.broker.types.ApiStatus;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.assertj.core.api.ListAssert;
import org.jspecify.annotations.Nullable;

/**
 * Passes the deserialized records of a topic to assertions of AssertJ. They are given as a lambda, so that they can be
 * run again: after {@link TopicAssert#eventually() eventually()}, the records are read and the lambda is run until it
 * throws nothing. It should therefore have no side effects.
 *
 * <pre>{@code
 * // passes as soon as one such record is there
 * assertThat(cluster.topic("bills")).eventually().records(String.class, Bill.class).anySatisfy(bill -> {
 *     assertThat(bill.value().amount()).isEqualTo(30);
 *     assertThat(bill.header("trace-id")).isEqualTo("t-1");
 * });
 *
 * // fails if the application writes a second bill before it has finished its work
 * assertThat(cluster.topic("bills")).whenProcessed("orders").records(String.class, Bill.class)
 *         .hasValues(new Bill("order-1", 30));
 * }</pre>
 *
 * <p>A record that cannot be deserialized fails the assertion at once, and the message has its partition, offset and bytes.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
@ApiStatus.Stable
public final class RecordsAssert<K, V> {
    private static final int MAX_MESSAGE_CHARS = 4_000;

    private final TopicAssert topic;
    private final Supplier<RecordReading<K, V>> reading;

    RecordsAssert(TopicAssert topic, Supplier<RecordReading<K, V>> reading) {
        this.topic = topic;
        this.reading = reading;
    }

    /**
     * Verifies that at least one record passes the given assertions. With {@code eventually()}, it returns as soon as there
     * is such a record. A failure shows why each of the last records does not pass.
     */
    public RecordsAssert<K, V> anySatisfy(Consumer<? super TypedRecord<K, V>> assertions) {
        Objects.requireNonNull(assertions, "assertions");
        return verify(new Claim<>(
                "records",
                "at least one that passes the given assertions",
                false,
                opened -> new AnyRecord<>(opened, assertions)));
    }

    /**
     * Verifies all records together, with any assertions that AssertJ has for a list. The list has the records of partition 0
     * in the order of their offsets, then those of partition 1, and so on.
     *
     * <p>Assertions such as {@code hasSize(1)} or {@code isEmpty()} can hold only because the application is not done yet.
     * With {@code eventually()}, they must therefore still hold when the cluster {@linkplain ClusterAssert#isQuiet() is
     * quiet}. Groups without members do not count for that. If the cluster does not become quiet, or the backend cannot
     * tell, the method waits for the whole timeout, and passes if the assertions hold then. So it also passes if the
     * application has crashed. {@link TopicAssert#whenProcessed} rules that out.
     *
     * <p>With {@code eventually()}, the assertions are also run on an empty list. If that passes them, they may be
     * {@linkplain TopicAssert#hasNoRecords() refused}.
     *
     * @throws io.tidemark.errors.ClusterException if the records would take more than half of the heap
     */
    public RecordsAssert<K, V> satisfy(Consumer<ListAssert<TypedRecord<K, V>>> assertions) {
        Objects.requireNonNull(assertions, "assertions");
        return verify(new Claim<>(
                "records",
                "a list that passes the given assertions",
                true,
                opened -> new AllRecords<>(opened, assertions)));
    }

    /**
     * Verifies the values of all records, in any order. They are compared with {@code equals}, and arrays of bytes by their content. A
     * null matches a tombstone. With {@code eventually()}, this must still hold when the applications have finished, as in {@link #satisfy}.
     *
     * @throws IllegalArgumentException if the class of a value has no {@code equals} and {@code hashCode} of its own
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public final RecordsAssert<K, V> hasValues(@Nullable V @Nullable ... values) {
        return verifyValues(values, false);
    }

    /**
     * Verifies the values of all records like {@link #hasValues}, but in this order. It fails if the records are in several partitions,
     * between which Kafka keeps no order. To select records that have an order, use {@link TopicAssert#withKey(String)}.
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public final RecordsAssert<K, V> hasValuesInOrder(@Nullable V @Nullable ... values) {
        return verifyValues(values, true);
    }

    private RecordsAssert<K, V> verifyValues(@Nullable Object @Nullable [] values, boolean isOrdered) {
        topic.onUse.run();
        TypedValues expected = new TypedValues(values, isOrdered);
        String name = topic.handle().name();
        return verify(new Claim<>(
                "values", expected.toString(), true, opened -> logs -> logs.check(() -> expected.tally(name, opened))));
    }

    private RecordsAssert<K, V> verify(Claim<K, V> claim) {
        topic.onUse.run();
        RecordCheck.verify(topic, reading, claim);
        return this;
    }

    /** Other exceptions count as a miss too: {@code list.get(0)} throws one until the first record has come. */
    static Optional<Throwable> failureOf(Runnable assertions) {
        try {
            assertions.run();
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(e);
        }
    }

    static String textOf(Throwable failure) {
        String text = failure instanceof AssertionError && failure.getMessage() != null
                ? failure.getMessage().strip()
                : "The assertions have thrown " + failure;
        // AssertJ lists all records first, and names the difference last.
        return text.length() <= MAX_MESSAGE_CHARS
                ? text
                : text.substring(0, MAX_MESSAGE_CHARS / 2) + "\n...\n"
                        + text.substring(text.length() - MAX_MESSAGE_CHARS / 2);
    }
}
