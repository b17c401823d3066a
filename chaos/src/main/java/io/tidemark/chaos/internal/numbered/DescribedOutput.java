package io.tidemark.chaos.internal.numbered;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.report.Progress;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Exhibit;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.numbered.described.ExactlyOnceChecker;
import io.tidemark.chaos.internal.numbered.described.Observation;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.chaos.internal.numbered.trials.PromiseCheck;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.internal.content.fields.Fields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Reads a described output of a real application. It adds what depends on its topics, its sink and its gateways. */
final class DescribedOutput extends PromiseCheck {
    private final LiveApplication live;
    private final Description.Target target;
    private final OutputReader reader;
    final OutputEvidence evidence;
    private List<Output> all = List.of();
    private int abortedOutputs;

    DescribedOutput(LiveApplication live, RunState run, Description.Target target) {
        super(run, target.topics(), target.promise(), !target.isImplied());
        this.live = live;
        this.target = target;
        this.reader = new OutputReader(live.test, target, live.input);
        this.evidence = new OutputEvidence(live, run, target, () -> ofRun(reader.poll()));
    }

    /** Returns true if the records of a topic are checked as a part of this output. */
    boolean covers(String topic) {
        return isChecked() && target.topics().contains(topic);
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
        all = reader.poll();
        return onRead(ofRun(all));
    }

    private List<Output> ofRun(List<Output> outputs) {
        return outputs.stream()
                .filter(output -> promise().isAggregation() || live.input.hasSent(output.number()))
                .toList();
    }

    @Override
    public Exhibit exhibit(Violation one) {
        return new Exhibit(
                List.of(),
                "in " + target.name(),
                promise().expected(one.number()).stream()
                        .filter(expected -> one.damage() != Damage.ABORTED_VISIBLE)
                        .map(expected -> expected.value() == null ? "one " + expected : shown(expected.value()))
                        .toList(),
                visible().stream()
                        .filter(output -> output.number() == one.number())
                        .map(output -> shown(output.content().value()))
                        .toList());
    }

    private static String shown(String value) {
        return Exhibit.textOf(Fields.of("value", value.getBytes(UTF_8)), path -> false);
    }

    @Override
    protected long nextNumber() {
        return live.input.nextNumber();
    }

    @Override
    protected Observation observation(List<Input> some, Observation.Background background) {
        return new Observation(
                live.test.outputs().size() > 1 ? target.name() : "",
                some,
                visible(),
                live.input.replayed(),
                live.traffic.groups().working().size() > live.test.stages().size(),
                background);
    }

    @Override
    public boolean isWrongForGood(Consumer<List<Input>> probe) {
        Optional<Misreading.Sign> sign = live.isConsumed() ? misreading(false) : Optional.empty();
        sign.ifPresent(seen -> run.progress.hint(Progress.Guess.UNRECOGNIZED_OUTPUT, seen::hint));
        // An output that the test may be misreading proves nothing.
        return sign.isEmpty() && super.isWrongForGood(probe);
    }

    /** Fails if outputs are missing because the test cannot recognize them. Called when the wait for them has ended. */
    void requireRecognized() {
        misreading(true).ifPresent(Misreading.Sign::fail);
    }

    private Optional<Misreading.Sign> misreading(boolean isOver) {
        return outstanding() == 0
                ? Optional.empty()
                : new Misreading(live, run, target, reader).find(inputs(), all, visible(), outstanding(), isOver);
    }

    @Override
    public boolean writesOutput(Step step) {
        return evidence.writesOutput(step);
    }

    @Override
    public boolean leavesNoTrace() {
        WorkCycle cycle = live.traffic.cycle(0);
        List<String> topics = live.test.outputTopics();
        List<Step> writes =
                cycle.outputs().filter(step -> !step.isCommitOfService()).toList();
        return !cycle.has(WorkCycle.Trait.SENDS_AFTER_ERRORS)
                && !cycle.has(WorkCycle.Trait.WRITES_AFTER_ERRORS)
                && (writes.stream().allMatch(step -> topics.contains(step.target()) && step.role() == Role.PRODUCE)
                        || (writes.size() == 1
                                && writes.getFirst().role() == Role.SERVICE
                                && topics.isEmpty()
                                && cycle.opaque().isEmpty()));
    }

    /**
     * A topic beside a sink may be there only to give the application a name. It is checked if it has one record for each
     * input without a fault. Only transactions promise that it has no repeats and keeps the order.
     */
    void endLearning(long firstNumber) {
        TopicTraffic topics = live.traffic.topics();
        if (!isChecked() && target.topics().stream().anyMatch(topics.written()::containsKey)) {
            List<Input> undisturbed =
                    inputs().stream().filter(one -> one.number() >= firstNumber).toList();
            live.time().until(Timeouts.QUIET.plus(run.backlog.latency()), () -> {
                read();
                return promise().missing(undisturbed, visible()).isEmpty();
            });
            boolean isStrict = target.topics().stream()
                    .allMatch(topic ->
                            topics.isTransactional(topic) || !topics.written().containsKey(topic));
            boolean canBeChecked = evidence.passesGateway(visible())
                    && ExactlyOnceChecker.check(
                                    new Promise(Map.of(), null, false, false, null),
                                    observation(undisturbed, Observation.Background.NONE))
                            .isEmpty();
            onLearned(
                    new Promise(
                            Map.of(),
                            null,
                            promise().allowsRepeats() || !isStrict,
                            promise().isOrdered() && isStrict,
                            null),
                    canBeChecked);
        }
        if (isChecked() && !visible().isEmpty()) {
            evidence.countSends(visible());
        }
    }

    @Override
    public List<Violation> finish(List<Input> last, Observation.Background background) {
        List<Output> inLogs = ofRun(reader.inLogs());
        all = reader.readToEnd();
        onRead(ofRun(all));
        abortedOutputs =
                Math.max(0, (int) inLogs.stream().map(Output::place).distinct().count() - count(false));
        compare(last);
        requireRecognized();
        reader.failure()
                .filter(failure -> outstanding() > 0)
                .ifPresent(failure -> run.coverage.suspect("the test's own function cannot read " + reader.unreadable()
                        + " records, which may be the missing ones: " + failure));
        reportLimits();
        if (!isChecked()) {
            return List.of();
        }
        if (live.mayHaveMetFaults(run.coverage)) {
            evidence.report(visible());
        }
        Target row = new Target(target.topics().isEmpty() ? Target.Kind.OTHER : Target.Kind.TOPIC, target.name());
        run.coverage.compared(row, promise().allowsRepeats());
        return check(
                        last,
                        new Observation.Background(
                                inLogs, background.commits(), background.committed(), background.events()))
                .stream()
                .map(one -> one.in(row, one.guarantee()))
                .toList();
    }

    private void reportLimits() {
        String name = target.name();
        if (!isChecked()) {
            run.coverage.notChecked(
                    name,
                    "the test names this topic in addition to a sink, but even without a fault it did not"
                            + " get one record for each input. Describe it with expect(ExpectedOutput.inTopic(...))");
        } else if (target.isImplied()
                && promise().allowsRepeats()
                && !target.promise().allowsRepeats()) {
            run.coverage.notChecked(
                    "repeats and order in " + name,
                    "the topic is written outside of a transaction, so only lost records"
                            + " count. To check repeats and order too, use expect(...)");
        }
        if (isChecked() && !promise().isAggregation() && promise().outputs().isEmpty()) {
            run.coverage.notChecked(
                    "the content of " + name,
                    "only the number of the input record in each output is compared. To"
                            + " check the values too, pass them to outputs(...)");
        }
        if (isChecked() && laterRecordsCover() && live.test.inputRecords() != null && !live.test.hasAbortedInput()) {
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
                : (int) visible().stream().map(Output::place).distinct().count();
    }
}
