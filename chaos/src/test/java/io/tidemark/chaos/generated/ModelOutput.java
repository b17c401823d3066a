package io.tidemark.chaos.generated;

import io.tidemark.chaos.engine.traffic.Step;
import io.tidemark.chaos.judge.report.Exhibit;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.numbered.described.ExactlyOnceChecker;
import io.tidemark.chaos.numbered.described.FinalValues;
import io.tidemark.chaos.numbered.described.Observation;
import io.tidemark.chaos.numbered.described.Observation.Background;
import io.tidemark.chaos.numbered.described.Observation.Input;
import io.tidemark.chaos.numbered.described.Observation.Output;
import io.tidemark.chaos.numbered.described.Promise;
import io.tidemark.chaos.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.numbered.trials.Backlog;
import io.tidemark.chaos.numbered.trials.OutputCheck;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Shows the described output of a model to the trials, and lets the judge's checker compare it with its promise. */
final class ModelOutput implements OutputCheck {
    private static final int MOST_WRONG_VALUES = 3;

    private final ApplicationUnderTest application;
    private final Backlog backlog;
    private final ModelDescription description;
    private final Promise promise;
    private final Map<String, Set<String>> wrongValues = new HashMap<>();
    private List<Input> inputs = List.of();
    private List<Input> earlier = List.of();
    private List<Output> visible = List.of();
    private Set<Long> writtenOff = Set.of();
    private int outstanding;

    ModelOutput(ApplicationUnderTest application, Backlog backlog, ModelDescription description) {
        this.application = application;
        this.backlog = backlog;
        this.description = description;
        this.promise = description.promise();
    }

    @Override
    public Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record) {
        throw new AssertionError("A model has no records of Kafka");
    }

    @Override
    public boolean read() {
        List<Output> before = visible;
        visible = description.read().stream()
                .filter(output -> promise.isAggregation() || output.number() >= 0)
                .toList();
        return !visible.equals(before);
    }

    @Override
    public Set<Long> numbers() {
        return promise.isAggregation() ? Set.of() : Promise.byNumber(visible).keySet();
    }

    @Override
    public int compare(List<Input> sent) {
        earlier = sent.stream().filter(one -> writtenOff.contains(one.number())).toList();
        inputs = sent.stream()
                .map(one -> writtenOff.contains(one.number()) ? one.excused() : one)
                .toList();
        outstanding = promise.aggregation()
                .map(values -> values.wrongValues(inputs, visible).size())
                .orElseGet(() -> promise.missing(inputs, visible).size());
        if (outstanding == 0) {
            wrongValues.clear();
        }
        return outstanding;
    }

    @Override
    public List<Violation> violations() {
        return ExactlyOnceChecker.check(promise, observation(inputs, Background.NONE)).stream()
                .filter(one -> !writtenOff.contains(one.number()))
                .toList();
    }

    private Observation observation(List<Input> some, Background background) {
        return new Observation("", some, visible, Set.of(), false, background);
    }

    @Override
    public boolean canWriteOff() {
        return !isAggregation();
    }

    @Override
    public void writeOff() {
        writtenOff = inputs.stream().map(Input::number).collect(Collectors.toSet());
    }

    @Override
    public Set<Long> stillLacking() {
        return promise.missing(earlier, visible).stream()
                .map(Promise.Expected::number)
                .collect(Collectors.toSet());
    }

    @Override
    public Exhibit exhibit(Violation violation) {
        return Exhibit.NONE;
    }

    @Override
    public boolean isWrongForGood(Consumer<List<Input>> probe) {
        return outstanding > 0
                && promise.aggregation()
                        .map(values -> staysWrong(values, probe))
                        .orElseGet(() -> isOvertaken(probe));
    }

    private boolean isOvertaken(Consumer<List<Input>> probe) {
        List<Input> open = promise.notOvertaken(observation(inputs, Background.NONE), true);
        probe.accept(open);
        return open.isEmpty();
    }

    private boolean staysWrong(FinalValues values, Consumer<List<Input>> probe) {
        if (!backlog.isAllCommitted() || !application.isAtRest() || laterRecordsCover()) {
            return false;
        }
        for (FinalValues.WrongValue one : values.wrongValues(inputs, visible)) {
            Set<String> seen = wrongValues.computeIfAbsent(one.key(), none -> new HashSet<>());
            if (seen.add(one.actual()) && seen.size() > MOST_WRONG_VALUES) {
                return true;
            }
        }
        probe.accept(inputs);
        return false;
    }

    @Override
    public boolean writesOutput(Step step) {
        return step.isOutput();
    }

    @Override
    public boolean leavesNoTrace() {
        return false;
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

    @Override
    public List<Violation> finish(List<Input> last, Background background) {
        read();
        compare(last);
        return ExactlyOnceChecker.check(promise, observation(last, background));
    }

    @Override
    public int count(boolean ofAborted) {
        return ofAborted ? 0 : visible.size();
    }
}
