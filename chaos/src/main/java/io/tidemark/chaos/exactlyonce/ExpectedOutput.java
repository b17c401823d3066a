package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.numbered.Description;
import io.tidemark.chaos.internal.numbered.described.Observation;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.OutputFormat;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.internal.support.text.RecordText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongToIntFunction;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * One output of an application, with its own promise. By default, each input record has exactly one output here, in the order
 * of its key, and the text of an output begins with the number of its input record. Immutable.
 *
 * <pre>{@code
 * ExactlyOnce.on(cluster).from("orders")
 *         .expect(ExpectedOutput.inSink("ledger", ledger::rows))
 *         .expect(ExpectedOutput.inTopic("events").atLeastOnce().inAnyOrder())
 * }</pre>
 */
@ApiStatus.Stable
public final class ExpectedOutput {
    private final String name;
    private final List<String> topics;
    private final @Nullable Function<OutputFormat, List<Content>> sink;
    private final OutputFormat format;
    private final Promise promise;

    ExpectedOutput(
            String name,
            List<String> topics,
            @Nullable Function<OutputFormat, List<Content>> sink,
            OutputFormat format,
            Promise promise) {
        this.name = name;
        this.topics = topics;
        this.sink = sink;
        this.format = format;
        this.promise = promise;
    }

    /** Returns the records of a topic, which must exist. */
    public static ExpectedOutput inTopic(String topic) {
        return new ExpectedOutput(topic, List.of(topic), null, OutputFormat.DEFAULT, Promise.ONE_EACH);
    }

    /**
     * Returns the rows of a database or of another service. The application must reach it as {@link ExactlyOnce#toSink} says.
     *
     * @param name the name of the output in findings
     * @param rows returns the current rows, in the order in which they were written
     */
    public static ExpectedOutput inSink(String name, Supplier<? extends Collection<String>> rows) {
        return new ExpectedOutput(name, List.of(), rowsOf(rows), OutputFormat.DEFAULT, Promise.ONE_EACH);
    }

    /**
     * Returns a table with the result of an aggregation; see {@link ExactlyOnce#finalValues(Function)}.
     *
     * @param table returns the current values by key
     */
    public static ExpectedOutput inTable(
            String name, Supplier<Map<String, ?>> table, Function<List<ExactlyOnce.Input>, Map<String, ?>> expected) {
        return new ExpectedOutput(name, List.of(), valuesOf(table), OutputFormat.DEFAULT, Promise.ONE_EACH)
                .finalValues(expected);
    }

    static Function<OutputFormat, List<Content>> rowsOf(Supplier<? extends Collection<String>> rows) {
        return format ->
                rows.get().stream().flatMap(row -> format.readRow(row).stream()).toList();
    }

    static Function<OutputFormat, List<Content>> valuesOf(Supplier<Map<String, ?>> table) {
        return format -> table.get().entrySet().stream()
                .map(row -> new Content(-1, "", row.getKey(), RecordText.shown(row.getValue())))
                .toList();
    }

    static Function<List<Observation.Input>, Map<String, ?>> ofInputs(
            Function<List<ExactlyOnce.Input>, Map<String, ?>> expected) {
        return committed -> expected.apply(committed.stream()
                .map(one -> new ExactlyOnce.Input(one.number(), one.topic(), one.key()))
                .toList());
    }

    /** Allows an output to be repeated. Only its first occurrence has to be in order. */
    public ExpectedOutput atLeastOnce() {
        return with(promise.relaxed(true, false));
    }

    /** Allows the outputs of a key to be in any order. */
    public ExpectedOutput inAnyOrder() {
        return with(promise.relaxed(false, true));
    }

    /** Sets how many outputs each input record has, whatever their values are; 0 for a record that is filtered out. */
    public ExpectedOutput times(LongToIntFunction count) {
        return with(new Promise(Map.of(), count, promise.allowsRepeats(), promise.isOrdered(), null));
    }

    /** Sets the values of the outputs of each input record, as text; none for a record that is filtered out. */
    public ExpectedOutput values(LongFunction<? extends Collection<String>> expected) {
        return with(new Promise(
                Map.of(Promise.ANY_TOPIC, expected), null, promise.allowsRepeats(), promise.isOrdered(), null));
    }

    /** Sets the last value of each key of an aggregation; see {@link ExactlyOnce#finalValues(Function)}. */
    public ExpectedOutput finalValues(Function<List<ExactlyOnce.Input>, Map<String, ?>> expected) {
        return with(new Promise(Map.of(), null, promise.allowsRepeats(), promise.isOrdered(), ofInputs(expected)));
    }

    /**
     * Sets how to find the input records for which an output stands, in the text of its value or its row.
     *
     * <pre>{@code
     * ExpectedOutput.inTopic("invoices").numbers(text -> Stream.of(text.split(" ")).map(Long::valueOf).toList())
     * }</pre>
     *
     * @param numbers returns their numbers; none for an output of other origin
     */
    public ExpectedOutput numbers(Function<String, ? extends Collection<Long>> numbers) {
        return new ExpectedOutput(name, topics, sink, format.withText(numbers), promise);
    }

    /**
     * Sets how to find the input records like {@link #numbers(Function)}, in the key, the value or the headers of a record.
     *
     * @throws IllegalStateException if this output is no topic
     */
    public <K, V> ExpectedOutput numbers(
            Function<ConsumerRecord<K, V>, ? extends Collection<Long>> numbers,
            Deserializer<K> keys,
            Deserializer<V> values) {
        if (sink != null) {
            throw new IllegalStateException(
                    "The rows of [" + name + "] are no records. Use numbers(text -> ...) without deserializers");
        }
        return new ExpectedOutput(name, topics, null, format.withRecords(numbers, keys, values), promise);
    }

    private ExpectedOutput with(Promise other) {
        return new ExpectedOutput(name, topics, sink, format, other);
    }

    /** Returns it for the engine, with what the whole test allows. */
    Description.Target target(boolean allowsRepeats, boolean allowsAnyOrder, boolean isImplied) {
        Function<OutputFormat, List<Content>> rows = sink;
        return new Description.Target(
                name,
                topics,
                rows == null ? null : () -> rows.apply(format),
                format,
                promise.relaxed(allowsRepeats, allowsAnyOrder),
                isImplied);
    }
}
