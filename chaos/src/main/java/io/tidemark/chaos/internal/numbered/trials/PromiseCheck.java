package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.numbered.described.ExactlyOnceChecker;
import io.tidemark.chaos.internal.numbered.described.FinalValues;
import io.tidemark.chaos.internal.numbered.described.Observation;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.numbered.described.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an output with what the test says that the application promises for it. A subclass reads that output. */
public abstract class PromiseCheck implements OutputCheck {
    /** How many wrong values in a row show that a key stays wrong. */
    private static final int MOST_WRONG_VALUES = 3;

    private static final int MOST_NUMBERS = 20;

    protected final RunState run;
    private final List<String> topics;
    private Promise promise;
    /** False while it is unknown what the application promises here, and if it cannot be learned. */
    private boolean isChecked;

    private List<Input> inputs = List.of();
    private List<Output> visible = List.of();
    private Set<Long> writtenOff = Set.of();
    private List<Input> earlier = List.of();
    private int outstanding;
    /** The first number that was sent after the output was last complete. */
    private long sinceRight;
    /** The wrong values that each key of an aggregation has come to rest at since then. */
    private final Map<String, Set<String>> wrongValues = new HashMap<>();

    /** @param topics those of the output; empty for a sink */
    protected PromiseCheck(RunState run, List<String> topics, Promise promise, boolean isChecked) {
        this.run = run;
        this.topics = topics;
        this.promise = promise;
        this.isChecked = isChecked;
    }

    /** Returns these inputs and the {@link #visible} outputs, with all else that the checker needs. */
    protected abstract Observation observation(List<Input> some, Observation.Background background);

    /** Returns the number of the next input. */
    protected abstract long nextNumber();

    /** Takes the outputs of this run as they were just read. Returns true if they have changed. */
    protected final boolean onRead(List<Output> now) {
        List<Output> before = visible;
        visible = now;
        return !now.equals(before);
    }

    /** Takes the promise that undisturbed input has shown. */
    protected final void onLearned(Promise learned, boolean canBeChecked) {
        promise = learned;
        isChecked = canBeChecked;
    }

    public final Promise promise() {
        return promise;
    }

    protected final boolean isChecked() {
        return isChecked;
    }

    /** Returns the input that was compared last. What is written off is excused. */
    protected final List<Input> inputs() {
        return inputs;
    }

    protected final List<Output> visible() {
        return visible;
    }

    /** Returns how many outputs were missing or not right at the last comparison. */
    protected final int outstanding() {
        return outstanding;
    }

    @Override
    public Set<Long> numbers() {
        return isChecked && !promise.isAggregation() ? Promise.byNumber(visible).keySet() : Set.of();
    }

    @Override
    public Set<Long> allowedRepeats() {
        return isChecked ? promise.allowedRepeats(visible) : Set.of();
    }

    @Override
    public boolean canWriteOff() {
        return !isAggregation();
    }

    @Override
    public void writeOff() {
        writtenOff = Stream.concat(earlier.stream(), inputs.stream())
                .map(Input::number)
                .collect(Collectors.toSet());
    }

    @Override
    public Set<Long> stillLacking() {
        return promise.missing(isChecked ? earlier : List.of(), visible).stream()
                .map(Promise.Expected::number)
                .collect(Collectors.toSet());
    }

    @Override
    public int compare(List<Input> sent) {
        earlier = sent.stream().filter(one -> writtenOff.contains(one.number())).toList();
        List<Input> now = sent.stream()
                .map(one -> writtenOff.contains(one.number()) ? one.excused() : one)
                .toList();
        inputs = now;
        outstanding = !isChecked
                ? 0
                : promise.aggregation()
                        .map(values -> values.wrongValues(now, visible).size())
                        .orElseGet(() -> promise.missing(now, visible).size());
        if (outstanding == 0) {
            wrongValues.clear();
        }
        return outstanding;
    }

    @Override
    public List<Violation> violations() {
        List<Violation> found = isChecked
                ? ExactlyOnceChecker.check(promise, observation(inputs, Observation.Background.NONE)).stream()
                        .filter(one -> !writtenOff.contains(one.number()))
                        .map(one -> one.isOfOneInput() ? withRecords(one) : one)
                        .toList()
                : List.of();
        if (found.isEmpty() && !inputs.isEmpty()) {
            sinceRight = nextNumber();
        }
        return found;
    }

    /** Returns what is wrong with the output that was read last, also for input that is written off. */
    protected final List<Violation> check(List<Input> some, Observation.Background background) {
        return ExactlyOnceChecker.check(promise, observation(some, background)).stream()
                .map(this::withRecords)
                .toList();
    }

    /** Names the records behind a wrong value, and the topic of a missing output. */
    private Violation withRecords(Violation one) {
        List<String> places = one.places();
        if (one.damage() == Damage.WRONG_VALUE) {
            List<Long> numbers = promise.aggregation().orElseThrow().recordsBehind(inputs, one.key(), sinceRight);
            places = numbers.isEmpty()
                    ? places
                    : List.of("the input records that count for this key since the output was last correct: "
                            + numbers.stream().limit(MOST_NUMBERS).toList()
                            + (numbers.size() > MOST_NUMBERS ? " and more" : ""));
        }
        String topic = one.topic().isEmpty() && !topics.isEmpty() ? topics.getFirst() : one.topic();
        return new Violation(one.damage(), one.number(), one.key(), topic, one.what(), places, one.details());
    }

    @Override
    public boolean isWrongForGood(Consumer<List<Input>> probe) {
        return outstanding > 0
                && promise.aggregation()
                        .map(values -> staysWrong(values, probe))
                        .orElseGet(() -> promise.isOrdered() && isOvertaken(probe));
    }

    /** An output that a later one of its key has overtaken is lost or out of order, however long the wait is. */
    private boolean isOvertaken(Consumer<List<Input>> probe) {
        Observation seen = observation(inputs, Observation.Background.NONE);
        List<Input> open = promise.notOvertaken(seen, topics.size() <= 1);
        probe.accept(open);
        boolean mayBeReplayed = promise.missing(inputs, visible).stream()
                .anyMatch(one -> seen.replayed().contains(one.number()));
        return open.isEmpty() && (!mayBeReplayed || run.backlog.isAllCommitted());
    }

    /** A value is wrong for good if it follows each further input, which is committed, and never becomes right. */
    private boolean staysWrong(FinalValues values, Consumer<List<Input>> probe) {
        List<FinalValues.WrongValue> wrong = values.wrongValues(inputs, visible);
        if (wrong.stream().allMatch(one -> values.countsAborted(inputs, one))
                && run.application.readsUncommitted()
                && run.application.isConsumed()) {
            return true;
        }
        if (!promise.isOrdered()
                || !run.backlog.isAllCommitted()
                || !run.application.isAtRest()
                || laterRecordsCover()) {
            return false;
        }
        for (FinalValues.WrongValue one : wrong) {
            Set<String> seen = wrongValues.computeIfAbsent(one.key(), none -> new HashSet<>());
            if (seen.add(one.actual()) && seen.size() > MOST_WRONG_VALUES) {
                return true;
            }
        }
        probe.accept(inputs);
        return false;
    }

    @Override
    public boolean expectsOutput(long number) {
        return isAggregation() || !promise.expected(number).isEmpty();
    }

    @Override
    public boolean isAggregation() {
        return promise.isAggregation();
    }

    @Override
    public boolean laterRecordsCover() {
        return promise.aggregation()
                .filter(values -> values.laterRecordsCover(inputs))
                .isPresent();
    }
}
