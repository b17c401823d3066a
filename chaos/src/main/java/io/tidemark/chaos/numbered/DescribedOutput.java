package io.tidemark.chaos.numbered;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.engine.instances.Instances;
import io.tidemark.chaos.engine.report.Progress;
import io.tidemark.chaos.engine.traffic.Step;
import io.tidemark.chaos.engine.traffic.Step.Role;
import io.tidemark.chaos.engine.traffic.TopicTraffic;
import io.tidemark.chaos.engine.traffic.Traffic;
import io.tidemark.chaos.engine.traffic.WorkCycle;
import io.tidemark.chaos.engine.waiting.Timeouts;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.Exhibit;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.numbered.described.ExactlyOnceChecker;
import io.tidemark.chaos.numbered.described.FinalValues;
import io.tidemark.chaos.numbered.described.Observation;
import io.tidemark.chaos.numbered.described.Observation.Content;
import io.tidemark.chaos.numbered.described.Observation.Input;
import io.tidemark.chaos.numbered.described.Observation.Output;
import io.tidemark.chaos.numbered.described.Promise;
import io.tidemark.chaos.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.numbered.trials.Backlog;
import io.tidemark.chaos.numbered.trials.OutputCheck;
import io.tidemark.chaos.numbered.trials.RunState;
import io.tidemark.effects.Fields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Compares an output with what the test says that the application promises for it. */
final class DescribedOutput implements OutputCheck {
    /** How many wrong values in a row show that a key stays wrong. */
    private static final int MOST_WRONG_VALUES = 3;

    private static final int MOST_NUMBERS = 20;

    private final Description test;
    private final Traffic traffic;
    private final Instances instances;
    private final SeededInput input;
    private final RunState run;
    private final ApplicationUnderTest application;
    private final Backlog backlog;
    private final Description.Target target;
    private final OutputReader reader;
    private final OutputEvidence evidence;
    private Promise promise;
    /** False while it is unknown what the application promises here, and if it cannot be learned. */
    private boolean isChecked;

    private List<Input> inputs = List.of();
    private List<Output> all = List.of();
    private List<Output> visible = List.of();
    private Set<Long> writtenOff = Set.of();
    private List<Input> earlier = List.of();
    private int outstanding;
    private int abortedOutputs;
    /** The first number that was sent after the output was last complete. */
    private long sinceRight;
    /** The wrong values that each key of an aggregation has come to rest at since then. */
    private final Map<String, Set<String>> wrongValues = new HashMap<>();

    DescribedOutput(
            Description test,
            Traffic traffic,
            Instances instances,
            SeededInput input,
            RunState run,
            ApplicationUnderTest application,
            Backlog backlog,
            Description.Target target) {
        this.test = test;
        this.traffic = traffic;
        this.instances = instances;
        this.input = input;
        this.run = run;
        this.application = application;
        this.backlog = backlog;
        this.target = target;
        this.reader = new OutputReader(test, target, input);
        this.evidence =
                new OutputEvidence(test, traffic, instances, input, run, backlog, target, () -> ofRun(reader.poll()));
        this.promise = target.promise();
        this.isChecked = !target.isImplied();
    }

    OutputEvidence evidence() {
        return evidence;
    }

    /** Returns true if the records of a topic are checked as a part of this output. */
    boolean covers(String topic) {
        return isChecked && target.topics().contains(topic);
    }

    Promise promise() {
        return promise;
    }

    @Override
    public void open() {
        reader.open();
    }

    @Override
    public long firstFreeNumber() {
        return reader.firstFreeNumber();
    }

    @Override
    public Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record) {
        return target.format().read(record).stream().map(Content::number);
    }

    @Override
    public boolean read() {
        List<Output> before = visible;
        all = reader.poll();
        visible = ofRun(all);
        return !visible.equals(before);
    }

    private List<Output> ofRun(List<Output> outputs) {
        return outputs.stream()
                .filter(output -> promise.isAggregation() || input.hasSent(output.number()))
                .toList();
    }

    @Override
    public Set<Long> numbers() {
        return isChecked && !promise.isAggregation() ? Promise.byNumber(visible).keySet() : Set.of();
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
    public Exhibit exhibit(Violation one) {
        return new Exhibit(
                List.of(),
                "in " + target.name(),
                promise.expected(one.number()).stream()
                        .filter(expected -> one.damage() != Damage.ABORTED_VISIBLE)
                        .map(expected -> expected.value() == null ? "one " + expected : shown(expected.value()))
                        .toList(),
                visible.stream()
                        .filter(output -> output.number() == one.number())
                        .map(output -> shown(output.content().value()))
                        .toList());
    }

    private static String shown(String value) {
        return Exhibit.textOf(Fields.of("value", value.getBytes(UTF_8)), path -> false);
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
            sinceRight = input.nextNumber();
        }
        return found;
    }

    private Observation observation(List<Input> some, Observation.Background background) {
        return new Observation(
                test.outputs().size() > 1 ? target.name() : "",
                some,
                visible,
                input.replayed(),
                traffic.groups().working().size() > test.stages().size(),
                background);
    }

    @Override
    public boolean isWrongForGood(Consumer<List<Input>> probe) {
        Optional<Misreading.Sign> sign = application.isConsumed() ? misreading(false) : Optional.empty();
        sign.ifPresent(seen -> run.progress.hint(Progress.Guess.UNRECOGNIZED_OUTPUT, seen::hint));
        // An output that the test may be misreading proves nothing.
        return outstanding > 0
                && sign.isEmpty()
                && promise.aggregation()
                        .map(values -> staysWrong(values, probe))
                        .orElseGet(() -> promise.isOrdered() && isOvertaken(probe));
    }

    /** An output that a later one of its key has overtaken is lost or out of order, however long the wait is. */
    private boolean isOvertaken(Consumer<List<Input>> probe) {
        List<Input> open = promise.notOvertaken(
                observation(inputs, Observation.Background.NONE),
                target.topics().size() <= 1);
        probe.accept(open);
        boolean mayBeReplayed = promise.missing(inputs, visible).stream()
                .anyMatch(one -> input.replayed().contains(one.number()));
        return open.isEmpty() && (!mayBeReplayed || backlog.isAllCommitted());
    }

    /** A value is wrong for good if it follows each further input, which is committed, and never becomes right. */
    private boolean staysWrong(FinalValues values, Consumer<List<Input>> probe) {
        List<FinalValues.WrongValue> wrong = values.wrongValues(inputs, visible);
        if (wrong.stream().allMatch(one -> values.countsAborted(inputs, one))
                && application.readsUncommitted()
                && application.isConsumed()) {
            return true;
        }
        if (!promise.isOrdered() || !backlog.isAllCommitted() || !traffic.isAtRest() || laterRecordsCover()) {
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

    /** Fails if outputs are missing because the test cannot recognize them. Called when the wait for them has ended. */
    void requireRecognized() {
        misreading(true).ifPresent(Misreading.Sign::fail);
    }

    private Optional<Misreading.Sign> misreading(boolean isOver) {
        return outstanding == 0
                ? Optional.empty()
                : new Misreading(test, traffic.topics(), input, run, backlog, target, reader)
                        .find(inputs, all, visible, outstanding, isOver);
    }

    @Override
    public boolean writesOutput(Step step) {
        return evidence.writesOutput(step);
    }

    @Override
    public boolean expectsOutput(long number) {
        return isAggregation() || !promise.expected(number).isEmpty();
    }

    @Override
    public boolean leavesNoTrace() {
        WorkCycle cycle = traffic.cycle(0);
        List<String> topics = test.outputTopics();
        List<Step> writes =
                cycle.outputs().filter(step -> !step.isCommitOfService()).toList();
        return !cycle.has(WorkCycle.Trait.SENDS_AFTER_ERRORS)
                && !cycle.has(WorkCycle.Trait.WRITES_AFTER_ERRORS)
                && (writes.stream().allMatch(step -> topics.contains(step.target()) && step.role() == Role.PRODUCE)
                        || (writes.size() == 1
                                && writes.get(0).role() == Role.SERVICE
                                && topics.isEmpty()
                                && cycle.opaque().isEmpty()));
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

    /**
     * A topic beside a sink may be there only to give the application a name. It is checked if it has one record for each
     * input without a fault. Only transactions promise that it has no repeats and keeps the order.
     */
    void endLearning(long firstNumber) {
        TopicTraffic topics = traffic.topics();
        if (!isChecked && target.topics().stream().anyMatch(topics.written()::containsKey)) {
            List<Input> undisturbed =
                    inputs.stream().filter(one -> one.number() >= firstNumber).toList();
            application.time().until(Timeouts.QUIET.plus(backlog.latency()), () -> {
                read();
                return promise.missing(undisturbed, visible).isEmpty();
            });
            boolean isStrict = target.topics().stream()
                    .allMatch(topic ->
                            topics.isTransactional(topic) || !topics.written().containsKey(topic));
            isChecked = evidence.passesGateway(visible)
                    && ExactlyOnceChecker.check(
                                    new Promise(Map.of(), null, false, false, null),
                                    observation(undisturbed, Observation.Background.NONE))
                            .isEmpty();
            promise = new Promise(
                    Map.of(), null, promise.allowsRepeats() || !isStrict, promise.isOrdered() && isStrict, null);
        }
        if (isChecked && !visible.isEmpty()) {
            evidence.countSends(visible);
        }
    }

    @Override
    public List<Violation> finish(List<Input> last, Observation.Background background) {
        List<Output> inLogs = ofRun(reader.inLogs());
        Map<String, Output> byPlace = new HashMap<>();
        inLogs.forEach(copy -> byPlace.putIfAbsent(copy.place(), copy));
        all = reader.readToEnd();
        visible = ofRun(all).stream()
                .map(seen -> seen.writtenAs(byPlace.getOrDefault(seen.place(), seen)))
                .toList();
        abortedOutputs = Math.max(0, byPlace.size() - count(false));
        compare(last);
        requireRecognized();
        reader.failure()
                .filter(failure -> outstanding > 0)
                .ifPresent(failure -> run.coverage.suspect("the test's own function cannot read " + reader.unreadable()
                        + " records, which may be the missing ones: " + failure));
        reportLimits();
        if (!isChecked) {
            return List.of();
        }
        if (test.selection().hasTrials() || instances.killsAtWork() > 0) {
            evidence.report(visible);
        }
        return ExactlyOnceChecker.check(
                        promise,
                        observation(
                                last,
                                new Observation.Background(
                                        inLogs, background.commits(), background.committed(), background.events())))
                .stream()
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
        String topic = one.topic().isEmpty() && !target.topics().isEmpty()
                ? target.topics().get(0)
                : one.topic();
        return new Violation(one.damage(), one.number(), one.key(), topic, one.what(), places, one.details());
    }

    private void reportLimits() {
        String name = target.name();
        if (!isChecked) {
            run.coverage.notChecked(
                    name,
                    "the test names this topic in addition to a sink, but even without a fault it did not"
                            + " get one record for each input. Describe it with expect(ExpectedOutput.inTopic(...))");
        } else if (target.isImplied()
                && promise.allowsRepeats()
                && !target.promise().allowsRepeats()) {
            run.coverage.notChecked(
                    "repeats and order in " + name,
                    "the topic is written outside of a transaction, so only lost records"
                            + " count. To check repeats and order too, use expect(...)");
        }
        if (isChecked && !promise.isAggregation() && promise.outputs().isEmpty()) {
            run.coverage.notChecked(
                    "the content of " + name,
                    "only the number of the input record in each output is compared. To"
                            + " check the values too, pass them to outputs(...)");
        }
        if (isChecked && laterRecordsCover() && test.inputRecords() != null && !test.hasAbortedInput()) {
            run.coverage.notChecked(
                    "each loss in " + name,
                    "a later record with the same key overwrites the value, which can hide a"
                            + " lost record. Let inputRecord() return many different keys");
        }
    }

    @Override
    public int count(boolean ofAborted) {
        return ofAborted
                ? abortedOutputs
                : (int) visible.stream().map(Output::place).distinct().count();
    }

    @Override
    public void close() {
        reader.close();
    }
}
