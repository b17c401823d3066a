package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The output that an application promises for its input, and how an actual output differs from it.
 *
 * @param outputs the expected values for a number, by topic; empty if each input record has one output with any value
 * @param times the number of outputs for a number, if their values are not given; null for one
 */
public record Promise(
        Map<String, LongFunction<? extends Collection<String>>> outputs,
        @Nullable LongToIntFunction times,
        boolean allowsRepeats,
        boolean isOrdered,
        @Nullable Function<List<Input>, Map<String, ?>> finalValues) {
    public static final String ANY_TOPIC = "";

    /** Each input record has exactly one output, in the order of its key. */
    public static final Promise ONE_EACH = new Promise(Map.of(), null, false, true, null);

    public Promise {
        outputs = Collections.unmodifiableMap(new TreeMap<>(outputs));
    }

    /**
     * An output as far as the promise describes it.
     *
     * @param value null for any value
     */
    public record Expected(
            long number, String topic, @Nullable String value) {
        @Override
        public String toString() {
            return "output" + (value == null ? "" : " [" + value + "]") + (topic.isEmpty() ? "" : " in " + topic);
        }
    }

    /**
     * How the outputs of one input record differ from the promise.
     *
     * @param repeated all occurrences of each output that came too often
     */
    public record Difference(List<Expected> missing, List<List<Output>> repeated, List<Output> unexpected) {}

    public static Map<Long, List<Output>> byNumber(List<Output> outputs) {
        return outputs.stream().collect(Collectors.groupingBy(Output::number));
    }

    public Promise relaxed(boolean repeats, boolean anyOrder) {
        return new Promise(outputs, times, allowsRepeats || repeats, isOrdered && !anyOrder, finalValues);
    }

    public boolean isAggregation() {
        return finalValues != null;
    }

    /** Fails if the parts of the promise contradict each other or the output topics. */
    public void requireFits(List<String> topics) {
        if (isAggregation() && (!outputs.isEmpty() || topics.size() > 1)) {
            throw new IllegalStateException(
                    "finalValues() checks one topic or table. Remove outputs() and further topics in to()");
        }
        for (String topic : outputs.keySet()) {
            if (!topic.equals(ANY_TOPIC) && !topics.contains(topic)) {
                throw new IllegalStateException("outputs() names the topic [" + topic + "], but the output topics are "
                        + topics + ". Add it to to()");
            }
        }
    }

    public List<Expected> expected(long number) {
        if (outputs.isEmpty()) {
            return isAggregation()
                    ? List.of()
                    : Collections.nCopies(
                            times == null ? 1 : times.applyAsInt(number), new Expected(number, ANY_TOPIC, null));
        }
        List<Expected> all = new ArrayList<>();
        outputs.forEach(
                (topic, values) -> values.apply(number).forEach(value -> all.add(new Expected(number, topic, value))));
        return all;
    }

    /** Returns what is equal for an output, its repeats, and the expectation that it meets. */
    public Expected identity(Output output) {
        Content content = output.content();
        return new Expected(
                content.number(),
                outputs.containsKey(content.topic()) ? content.topic() : ANY_TOPIC,
                outputs.isEmpty() ? null : content.value());
    }

    /**
     * Returns what is equal for the outputs among which the order holds. With several writers, each has its own order. They
     * are told apart by their expected values without the numbers.
     */
    String writerOf(Expected output, boolean hasSeveralWriters) {
        return hasSeveralWriters && output.value() != null ? output.value().replaceAll("[0-9]+", "#") : "";
    }

    public Difference compare(long number, List<Output> actual) {
        List<Expected> expected = expected(number);
        Difference difference = new Difference(new ArrayList<>(expected), new ArrayList<>(), new ArrayList<>());
        Map<Expected, List<Output>> occurrences = new LinkedHashMap<>();
        for (Output output : actual) {
            Expected identity = identity(output);
            difference.missing().remove(identity);
            occurrences.computeIfAbsent(identity, none -> new ArrayList<>()).add(output);
        }
        occurrences.forEach((identity, same) -> {
            int wanted = Collections.frequency(expected, identity);
            if (wanted == 0) {
                difference.unexpected().add(same.getFirst());
            } else if (same.size() > wanted && !allowsRepeats) {
                difference.repeated().add(same);
            }
        });
        return difference;
    }

    /** Returns the numbers that have more outputs than expected, if it allows repeats. */
    public Set<Long> allowedRepeats(List<Output> visible) {
        if (!allowsRepeats || isAggregation()) {
            return Set.of();
        }
        Promise strict = new Promise(outputs, times, false, isOrdered, finalValues);
        return byNumber(visible).entrySet().stream()
                .filter(one -> one.getKey() >= 0
                        && !strict.compare(one.getKey(), one.getValue())
                                .repeated()
                                .isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the outputs that have not come for committed input. */
    public List<Expected> missing(List<Input> inputs, List<Output> visible) {
        Map<Long, List<Output>> actual = byNumber(visible);
        return inputs.stream()
                .filter(input -> input.fate() == InputFate.THERE)
                .flatMap(input ->
                        compare(input.number(), actual.getOrDefault(input.number(), List.of())).missing().stream())
                .toList();
    }

    /**
     * Returns the input records whose missing outputs can still come in order. Others were overtaken by a later record of
     * their key, in the one partition to which this key goes.
     *
     * @param hasOneDestination false if an output that names no topic may still come in another one
     */
    public List<Input> notOvertaken(Observation seen, boolean hasOneDestination) {
        record Route(String key, @Nullable String from, String topic, String writer) {}
        List<Input> inputs = seen.inputs();
        List<Output> visible = seen.visible();
        Map<Long, Input> byNumber = inputs.stream().collect(Collectors.toMap(Input::number, input -> input));
        Map<Route, Long> last = new HashMap<>();
        Map<Route, Set<String>> partitions = new HashMap<>();
        for (Output output : visible) {
            Input input = byNumber.get(output.number());
            String topic = identity(output).topic();
            if (isOrdered
                    && input != null
                    && !input.key().isEmpty()
                    && (hasOneDestination || !topic.equals(ANY_TOPIC))) {
                Route route = new Route(
                        input.key(), input.partition(), topic, writerOf(identity(output), seen.hasSeveralWriters()));
                last.merge(route, input.number(), Math::max);
                partitions.computeIfAbsent(route, none -> new HashSet<>()).add(output.partition());
            }
        }
        List<Input> open = new ArrayList<>();
        for (Expected missing : missing(inputs, visible)) {
            Input input = Objects.requireNonNull(byNumber.get(missing.number()));
            Route route = new Route(
                    input.key(), input.partition(), missing.topic(), writerOf(missing, seen.hasSeveralWriters()));
            if (last.getOrDefault(route, -1L) <= input.number()
                    || partitions.getOrDefault(route, Set.of()).size() > 1) {
                open.add(input);
            }
        }
        return open;
    }

    public Optional<FinalValues> aggregation() {
        return Optional.ofNullable(finalValues).map(FinalValues::new);
    }
}
