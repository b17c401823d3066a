package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.internal.support.text.RecordText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the last value of each key with what the test computes from the input. Pure.
 *
 * @param function returns the values by key for some committed input
 */
public record FinalValues(Function<List<Input>, Map<String, ?>> function) {
    private static final String ABSENT = "null";
    /** Of so many records that were set aside, every choice is tried. */
    private static final int MOST_DOUBTFUL = 10;

    private static final int MOST_SAMPLES = 7;
    private static final int MOST_RECENT = 100;

    /**
     * A key that does not have its value.
     *
     * @param lastNumber the last input record with this key; -1 if there is none
     */
    public record WrongValue(String key, String expected, String actual, long lastNumber) {}

    public List<WrongValue> wrongValues(List<Input> inputs, List<Output> visible) {
        List<Input> committed = committed(inputs, List.of());
        Map<String, Input> last = new HashMap<>();
        committed.forEach(input -> last.put(input.key(), input));
        Map<String, String> values = new HashMap<>();
        visible.forEach(
                output -> values.put(output.content().key(), output.content().value()));
        Map<String, String> expected = new LinkedHashMap<>();
        function.apply(committed).forEach((key, value) -> expected.put(key, RecordText.shown(value)));
        last.values().stream()
                .filter(input ->
                        input.isTombstone() && !expected.containsKey(input.key()) && values.containsKey(input.key()))
                .filter(input ->
                        isValueBeforeDeletion(committed, input.key(), values.getOrDefault(input.key(), ABSENT)))
                .forEach(input -> expected.put(input.key(), ABSENT));
        List<WrongValue> wrong = new ArrayList<>();
        expected.forEach((key, value) -> {
            String actual = values.getOrDefault(key, ABSENT);
            if (!actual.equals(value) && !isValueWithSomeExcused(inputs, key, actual)) {
                wrong.add(new WrongValue(
                        key,
                        value,
                        actual,
                        last.containsKey(key) ? last.get(key).number() : -1));
            }
        });
        return wrong;
    }

    /** The test need not name every key. But one that it drops at a tombstone must not keep its value. */
    private boolean isValueBeforeDeletion(List<Input> committed, String key, String actual) {
        long lastValue = committed.stream()
                .filter(one -> one.key().equals(key) && !one.isTombstone())
                .mapToLong(Input::number)
                .max()
                .orElse(-1);
        return actual.equals(valueOf(
                key,
                committed.stream()
                        .filter(one -> !one.key().equals(key) || one.number() <= lastValue)
                        .toList()));
    }

    /** A record that was set aside may have been counted too, if only the answer to its write was lost. */
    private boolean isValueWithSomeExcused(List<Input> inputs, String key, String actual) {
        Function<List<Input>, String> valueWith = some -> valueOf(key, committed(inputs, some));
        List<Input> doubtful = inputs.stream()
                .filter(input -> input.fate() == InputFate.EXCUSED
                        && !valueWith.apply(List.of(input)).equals(valueWith.apply(List.of())))
                .toList();
        List<List<Input>> choices = new ArrayList<>(List.of(List.of()));
        doubtful.stream()
                .limit(MOST_DOUBTFUL)
                .forEach(input -> List.copyOf(choices)
                        .forEach(some -> choices.add(
                                Stream.concat(some.stream(), Stream.of(input)).toList())));
        choices.set(0, doubtful);
        return !doubtful.isEmpty() && choices.stream().map(valueWith).anyMatch(actual::equals);
    }

    /** Returns true if a wrong value is the one that the aborted records give together with the others. */
    public boolean countsAborted(List<Input> inputs, WrongValue wrong) {
        List<Input> aborted = inputs.stream()
                .filter(input -> input.fate() == InputFate.ABORTED)
                .toList();
        return !aborted.isEmpty() && wrong.actual().equals(valueOf(wrong.key(), committed(inputs, aborted)));
    }

    /** Returns true if the next record of a key makes the one before meaningless, as in a table of last values. */
    public boolean laterRecordsCover(List<Input> inputs) {
        List<Input> committed = committed(inputs, List.of());
        List<Input> beforeLast = committed.stream().collect(Collectors.groupingBy(Input::key)).values().stream()
                .filter(ofKey -> ofKey.size() > 1)
                .map(ofKey -> ofKey.get(ofKey.size() - 2))
                .limit(MOST_SAMPLES)
                .toList();
        try {
            Map<String, ?> all = function.apply(committed);
            return !beforeLast.isEmpty()
                    && beforeLast.stream().allMatch(one -> all.equals(function.apply(without(committed, one))));
        } catch (RuntimeException e) {
            // The function needs every record.
            return false;
        }
    }

    /** Returns the records from a number on that count for a key. */
    public List<Long> recordsBehind(List<Input> inputs, String key, long from) {
        List<Input> committed = committed(inputs, List.of());
        String value = valueOf(key, committed);
        return committed.stream()
                .filter(one -> one.number() >= from)
                .limit(MOST_RECENT)
                .filter(one -> one.key().equals(key) || !value.equals(valueOf(key, without(committed, one))))
                .map(Input::number)
                .toList();
    }

    /** The function of the test need not accept other input than it was written for. */
    private String valueOf(String key, List<Input> inputs) {
        try {
            return RecordText.shown(function.apply(inputs).get(key));
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    private static List<Input> without(List<Input> inputs, Input one) {
        return inputs.stream().filter(other -> other.number() != one.number()).toList();
    }

    private static List<Input> committed(List<Input> inputs, List<Input> further) {
        return inputs.stream()
                .filter(input -> input.fate() == InputFate.THERE || further.contains(input))
                .toList();
    }
}
