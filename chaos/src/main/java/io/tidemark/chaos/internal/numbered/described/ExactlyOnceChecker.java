package io.tidemark.chaos.internal.numbered.described;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.state.TransactionOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Compares the output of a run with its input. A pure function. */
public final class ExactlyOnceChecker {
    private static final int MOST_PLACES = 6;

    private final Promise promise;
    private final Observation observation;
    private final Map<Long, Input> inputs = new TreeMap<>();
    private final Map<Long, List<Output>> visible;

    /** The offset of the last input record that has an output, by partition. */
    private final Map<String, Long> reached = new HashMap<>();

    private final Map<Long, List<Output>> inLogs;
    private final List<Violation> findings = new ArrayList<>();

    private ExactlyOnceChecker(Promise promise, Observation observation) {
        this.promise = promise;
        this.observation = observation;
        observation.inputs().forEach(input -> inputs.put(input.number(), input));
        visible = promise.isAggregation() ? Map.of() : Promise.byNumber(observation.visible());

        inLogs = Promise.byNumber(observation.background().inLogs());
        inputs.values().stream()
                .filter(input -> visible.containsKey(input.number()))
                .forEach(input -> reached.merge(String.valueOf(input.partition()), input.offset(), Math::max));
    }

    public static List<Violation> check(Promise promise, Observation observation) {
        return new ExactlyOnceChecker(promise, observation).verdict();
    }

    private List<Violation> verdict() {
        inputs.values().forEach(this::check);
        promise.aggregation()
                .ifPresent(values -> values.wrongValues(observation.inputs(), observation.visible())
                        .forEach(wrong -> add(values, wrong)));
        if (!promise.isAggregation() && promise.isOrdered()) {
            checkOrder();
        }
        return findings;
    }

    private void check(Input input) {
        List<Output> outputs = visible.getOrDefault(input.number(), List.of());
        Promise.Difference difference = promise.compare(input.number(), outputs);
        difference
                .repeated()
                .forEach(same -> add(Damage.DUPLICATED, input, same, "came out " + same.size() + " times:"));
        difference
                .unexpected()
                .forEach(output -> add(
                        Damage.UNEXPECTED,
                        input,
                        List.of(output),
                        "has the output [" + output.content().value() + "], but expected are "
                                + promise.expected(input.number()) + ":"));
        outputs.stream()
                .filter(output -> output.fate() == TransactionOutcome.ABORTED)
                .findFirst()
                .ifPresent(output -> add(
                        Damage.ABORTED_VISIBLE,
                        input,
                        List.of(output),
                        "came out although the transaction that wrote it was aborted:"));
        switch (input.fate()) {
            case ABORTED -> {
                if (!outputs.isEmpty()) {
                    add(Damage.ABORTED_VISIBLE, input, outputs, "was aborted in the input and came out all the same:");
                }
            }
            case UNKNOWN, EXCUSED -> {}
            case GONE ->
                add(Damage.LOST, input, outputs, "was acknowledged by the cluster, but is not in the input topic");
            case THERE -> difference.missing().forEach(missing -> addMissing(input, missing));
        }
    }

    private void addMissing(Input input, Promise.Expected missing) {
        String partition = String.valueOf(input.partition());
        Damage kind = Damage.LOST;
        String why;
        if (observation.background().committed().getOrDefault(partition, 0L) > input.offset()) {
            why = ", but the group committed an offset past it";
        } else if (!partition.equals(Input.SOURCE) && reached.getOrDefault(partition, -1L) > input.offset()) {
            why = ", but later records of its partition came out";
        } else {
            kind = Damage.UNPROCESSED;
            why = " in time";
        }
        List<Output> elsewhere = inLogs.getOrDefault(input.number(), List.of()).stream()
                .filter(output -> promise.identity(output).equals(missing))
                .toList();
        // The rows of a sink are in no log.
        String inNoLog = inLogs.isEmpty() ? "" : "; no broker's log has one";
        String where = missing.topic().isEmpty() && !observation.name().isEmpty() ? " in " + observation.name() : "";
        findings.add(violation(
                kind,
                input,
                missing.topic(),
                elsewhere,
                "has no " + missing + where + why
                        + (elsewhere.isEmpty() ? inNoLog : "; a broker's log has one that consumers do not get:")));
    }

    private void add(FinalValues values, FinalValues.WrongValue wrong) {
        String what = "has the final value [" + wrong.actual() + "], but expected is [" + wrong.expected() + "]"
                + (values.countsAborted(observation.inputs(), wrong)
                        ? ". That is its value with the input that was aborted"
                        : "");
        String topic = observation.visible().stream()
                .map(output -> output.content().topic())
                .findFirst()
                .orElse("");
        findings.add(
                new Violation(Damage.WRONG_VALUE, wrong.lastNumber(), wrong.key(), topic, what, List.of(), List.of()));
    }

    private void checkOrder() {
        record KeyOrder(String key, String from, String to, String writer) {}
        Map<KeyOrder, Output> highest = new HashMap<>();
        Set<Promise.Expected> seen = new HashSet<>();
        for (Output output : observation.visible()) {
            Input input = inputs.get(output.number());
            // A second output is out of order only because it is a duplicate, which is reported already.
            if (input == null || input.key().isEmpty() || !seen.add(promise.identity(output))) {
                continue;
            }
            KeyOrder stream = new KeyOrder(
                    input.key(),
                    String.valueOf(input.partition()),
                    output.partition(),
                    promise.writerOf(promise.identity(output), observation.hasSeveralWriters()));
            Output before = highest.get(stream);
            if (before != null && before.number() > output.number()) {
                if (isMendedByReplay(before, output)) {
                    continue;
                }
                add(
                        Damage.REORDERED,
                        input,
                        List.of(before, output),
                        "was sent before [" + before.number() + "] and came out after it:");
            } else {
                highest.put(stream, output);
            }
        }
    }

    private boolean isMendedByReplay(Output early, Output overtaken) {
        return observation.replayed().contains(overtaken.number())
                && visible.getOrDefault(early.number(), List.of()).stream()
                        .anyMatch(again ->
                                again.partition().equals(overtaken.partition()) && again.offset() > overtaken.offset());
    }

    private void add(Damage kind, Input input, List<Output> outputs, String what) {
        findings.add(violation(
                kind,
                input,
                outputs.isEmpty() ? "" : outputs.getFirst().content().topic(),
                outputs,
                what));
    }

    private Violation violation(Damage kind, Input input, String topic, List<Output> outputs, String what) {
        return new Violation(
                kind,
                input.number(),
                input.key(),
                topic,
                what,
                outputs.stream().limit(MOST_PLACES).map(Output::toString).toList(),
                observation.background().detailsOf(input, kind, outputs));
    }
}
