package io.tidemark.assertions;

import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The objects that a test expects as the values of all records. */
final class TypedValues {
    private final List<Value> expected;
    private final Map<Value, Long> counts;
    private final boolean isOrdered;

    /** A value that may be null, and is equal by its content if it is an array of bytes. */
    private record Value(@Nullable Object content) {
        static Value of(@Nullable Object value) {
            return new Value(value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
        }

        @Override
        public String toString() {
            return content == null ? "<tombstone>" : RecordText.line(RecordText.printed(content));
        }
    }

    /** @param values null for a single null, which Java passes as the array itself */
    TypedValues(@Nullable Object @Nullable [] values, boolean isOrdered) {
        this.expected = values == null
                ? List.of(Value.of(null))
                : Arrays.stream(values).map(Value::of).toList();
        expected.stream()
                .map(Value::content)
                .filter(Objects::nonNull)
                .map(Object::getClass)
                .distinct()
                .forEach(TypedValues::requireEquals);
        this.counts = expected.stream().collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        this.isOrdered = isOrdered;
    }

    private static void requireEquals(Class<?> type) {
        try {
            if (type.getMethod("equals", Object.class).getDeclaringClass() == Object.class
                    || type.getMethod("hashCode").getDeclaringClass() == Object.class) {
                throw new IllegalArgumentException("Cannot compare values of " + type.getTypeName()
                        + ", because it lacks equals() or hashCode(). Add them, or compare its fields in satisfy(...)");
            }
        } catch (NoSuchMethodException e) {
            throw new LinkageError("Every class has the methods of Object", e);
        }
    }

    <K, V> Tally tally(String topic, RecordReading<K, V> reading) {
        return new Comparison<>(topic, reading);
    }

    private final class Comparison<K, V> extends TypedTally<K, V> {
        private final Map<Value, Long> seen = new HashMap<>();
        private final Sample unexpected = new Sample();
        private final SortedSet<Integer> partitions = new TreeSet<>();
        private int position;
        private String firstOutOfOrder = "";

        Comparison(String topic, RecordReading<K, V> reading) {
            super(topic, reading);
        }

        @Override
        void take(TypedRecord<K, V> record, ReplicaRecord stored) {
            Value value = Value.of(record.value());
            Long wanted = counts.get(value);
            if (wanted == null || seen.merge(value, 1L, Long::sum) > wanted) {
                unexpected.add(value::toString);
            }
            if (isOrdered && position < expected.size()) {
                Value inTurn = expected.get(position++);
                if (firstOutOfOrder.isEmpty() && !value.equals(inTurn)) {
                    firstOutOfOrder = "offset " + record.offset() + " has " + Difference.shortened(value)
                            + " instead of " + Difference.shortened(inTurn);
                }
            }
            partitions.add(record.partition());
        }

        @Override
        @Nullable
        Miss judge(TopicRecords records) {
            String counted = TopicRecords.counted(records.count());
            if (isOrdered && partitions.size() > 1) {
                return missOf(
                        records,
                        new Never(
                                counted + " in the partitions " + Difference.shown(partitions),
                                "Kafka keeps no order between partitions; use hasValues(...), or select a key that is in one partition"));
            }
            Sample missing = missing();
            if (missing.count() + unexpected.count() > 0) {
                return missOf(
                        records,
                        new NotYet(counted
                                + Difference.line("missing", missing)
                                + Difference.line("unexpected", unexpected)
                                + (missing.count() == 0 || unexpected.count() == 0
                                        ? ""
                                        : Difference.inside(
                                                missing.first().getFirst(),
                                                unexpected.first().getFirst()))));
            }
            return firstOutOfOrder.isEmpty()
                    ? null
                    : missOf(records, new NotYet("these values in another order: " + firstOutOfOrder));
        }

        private Sample missing() {
            Sample missing = new Sample();
            Map<Value, Long> left = new HashMap<>(seen);
            for (Value value : expected) {
                if (left.merge(value, -1L, Long::sum) < 0) {
                    missing.add(value::toString);
                }
            }
            return missing;
        }

        private Miss missOf(TopicRecords records, Verdict verdict) {
            return new Miss(
                    verdict,
                    () -> "",
                    () -> records.count() == expected.size()
                            ? null
                            : new Mismatch.Count(records.name(), expected.size(), records.count()),
                    null);
        }
    }

    @Override
    public String toString() {
        return Difference.shown(expected) + (isOrdered ? " in this order" : " in any order");
    }
}
