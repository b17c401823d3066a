package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.DeadLetters;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.Observation.InputFate;
import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.recover.Look;
import io.tidemark.chaos.judge.recover.Timeouts;
import io.tidemark.chaos.judge.report.Progress.Guess;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.judge.run.SourceCalls;
import io.tidemark.chaos.time.SystemTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Waits until the application has processed the input so far. It waits for the patience of the test, unless it is certain that
 * waiting cannot mend the output.
 */
final class Backlog implements AutoCloseable {
    /** The least time without output after which the application is taken to have nothing left to do. */
    static final Duration QUIET = Timeouts.QUIET;
    /** How often more records are sent in one wait, to see whether the application has gone on. */
    private static final int MOST_PROBES = 3;

    private static final int MOST_PROBED_KEYS = 50;

    /** The numbers that a later record may overtake, if it is repeated after them. */
    final Set<Long> replayed = new HashSet<>();

    private final Harness harness;
    private final List<OutputCheck> checks = new ArrayList<>();
    private final DeadLetters deadLetters;
    private final Supervisor supervisor;
    private List<Input> inputs = List.of();
    private Set<Long> excused = Set.of();
    private int size;
    private int fetchesAtProbe;
    private long changes;
    private boolean hasProvenLack;
    private boolean wasCutShort;
    private Duration latency = Duration.ZERO;

    Backlog(Harness harness) {
        this.harness = harness;
        this.supervisor = new Supervisor(harness);
        this.deadLetters = new DeadLetters(
                harness.test().cluster(),
                harness.traffic().topics(),
                Stream.concat(harness.test().inputs().stream(), harness.test().writtenTopics().stream())
                        .toList(),
                new SentInput());
    }

    /** Adds an output that has to be complete. */
    void watch(OutputCheck check) {
        checks.add(check);
    }

    /** Returns the dead letter of each input that has one. */
    Map<Long, Snapshot.Letter> letters() {
        Map<Long, Snapshot.Letter> letters = new TreeMap<>();
        deadLetters
                .poll()
                .forEach((number, topic) ->
                        letters.put(number, new Snapshot.Letter(topic, deadLetters.isCarried(number))));
        return letters;
    }

    private Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record) {
        return checks.stream().flatMap(check -> check.numbersIn(record));
    }

    /** Waits for the output of the records that were just sent, and keeps the time. Returns false if it stays missing. */
    boolean measureLatency() {
        long sentNanos = SystemTime.nanos();
        boolean isComplete = awaitEmptyOr(() -> false);
        latency = SystemTime.since(sentNanos);
        return isComplete;
    }

    Supervisor supervisor() {
        return supervisor;
    }

    Duration latency() {
        return latency;
    }

    boolean hasExcused() {
        return !excused.isEmpty() || checks.stream().anyMatch(OutputCheck::hasSetAside);
    }

    /** Returns true if output was outstanding at the last look. Effects that are not learned yet are due until the input is read. */
    boolean hasWork() {
        return size > 0
                || inputs.size() != harness.input().sent()
                || (harness.test().effects() != null && !isDelivered())
                // A job may end with records that it has fetched ahead.
                || (checks.stream().anyMatch(OutputCheck::isLearning)
                        && harness.traffic().journal().hasCommits()
                        && !isAllCommitted());
    }

    boolean hasOutput() {
        return checks.stream().anyMatch(check -> check.count(false) > 0);
    }

    boolean isAllSetAside() {
        return !inputs.isEmpty()
                && !hasOutput()
                && inputs.stream()
                        .allMatch(input -> input.fate() == InputFate.EXCUSED || input.fate() == InputFate.ABORTED);
    }

    Optional<String> causeOfFirstDeadLetter() {
        return deadLetters.firstCause();
    }

    /** Returns true for a send to a dead letter topic. */
    boolean isForErrors(Step step) {
        return step.role() == Role.PRODUCE && deadLetters.isForDeadLetters(step.target());
    }

    boolean isForDeadLetters(String topic) {
        return deadLetters.isForDeadLetters(topic);
    }

    /** Says that the application may get errors from now on, and so may set records aside. */
    void beginErrors() {
        if (!harness.phase().hasErrors() && harness.test().effects() != null) {
            deadLetters.beginFaults();
        }
        harness.phase().beginErrors();
    }

    /** Returns true if the output has become right while a finding was confirmed. */
    boolean hasCaughtUp() {
        return harness.test().effects() != null && !harness.phase().isBroken() && size() == 0;
    }

    boolean writesOutput(Step step) {
        return checks.stream().anyMatch(check -> check.writesOutput(step));
    }

    /** Returns true if the application has no visible place where a record could wait for a later attempt. */
    private boolean writesOnlyItsOutput() {
        return harness.instances().stages() == 1
                && !harness.instances().isProcess(0)
                && checks.stream().allMatch(OutputCheck::leavesNoTrace);
    }

    /** See {@link OutputCheck#confirm}. */
    void confirm() {
        checks.forEach(OutputCheck::confirm);
    }

    boolean canWriteOff() {
        return checks.stream().allMatch(OutputCheck::canWriteOff);
    }

    /** See {@link OutputCheck#writeOff}. Returns true if a wait since the last call has not had the whole patience. */
    boolean writeOff() {
        boolean wasShort = wasCutShort;
        wasCutShort = false;
        hasProvenLack |= size() > 0 && !wasShort;
        checks.forEach(OutputCheck::writeOff);
        size();
        compare();
        return wasShort;
    }

    /** See {@link OutputCheck#stillLacking}. */
    Set<Long> stillLacking() {
        size();
        return checks.stream().flatMap(check -> check.stillLacking().stream()).collect(Collectors.toSet());
    }

    /** Returns true if the application is past all input, as far as that can be seen. */
    boolean isPastInput() {
        return harness.test().source() != null || harness.commits().committed().isEmpty()
                ? isDelivered()
                : isAllCommitted();
    }

    boolean hasAggregation() {
        return checks.stream().anyMatch(OutputCheck::isAggregation);
    }

    boolean laterRecordsCover() {
        return checks.stream().anyMatch(OutputCheck::laterRecordsCover);
    }

    boolean laterRecordsCoverAPart() {
        return checks.stream().anyMatch(OutputCheck::laterRecordsCoverAPart);
    }

    void endLearning(long firstNumber) {
        checks.forEach(check -> check.endLearning(firstNumber));
        if (harness.test().effects() == null) {
            deadLetters.beginFaults();
        }
    }

    /** Returns true if the groups have committed past all input. */
    boolean isAllCommitted() {
        return harness.commits().haveReached(harness.input().endOffsets());
    }

    boolean hasCommittedAnExpectedRecord() {
        Map<String, Long> committed = harness.commits().committed();
        return inputs.stream()
                .anyMatch(input -> input.fate() == InputFate.THERE
                        && committed.getOrDefault(String.valueOf(input.partition()), 0L) > input.offset()
                        && checks.stream().anyMatch(check -> check.expectsOutput(input.number())));
    }

    /** Returns true if the application has got all input, and does nothing more. */
    boolean isConsumed() {
        return harness.traffic().isAtRest() && isDelivered();
    }

    private boolean isDelivered() {
        return harness.input().source().map(SourceCalls::isIdle).orElseGet(() -> harness.traffic()
                .journal()
                .hasDelivered(harness.input().endOffsets()));
    }

    /** Returns the number of missing outputs, or of keys without their final value. */
    int size() {
        boolean hasChanged = false;
        for (OutputCheck check : checks) {
            hasChanged |= check.read();
        }
        Set<Long> excusedNow = excused();
        if (hasChanged || inputs.size() != harness.input().sent() || !excusedNow.equals(excused)) {
            excused = excusedNow;
            inputs = excuse(
                    harness.input().hasUnknownOutcomes()
                            ? readInput()
                            : harness.input().acknowledged());
            changes++;
            compare();
        }
        harness.progress().outstanding(size);
        return size;
    }

    /** Compares again, also if nothing has changed but what a check expects. */
    void compare() {
        size = checks.stream().mapToInt(check -> check.compare(inputs)).sum();
    }

    /** Returns the numbers that need no output. A call that has failed needs all outputs if it has one. */
    private Set<Long> excused() {
        Set<Long> numbers =
                new HashSet<>(harness.input().source().map(SourceCalls::failed).orElse(Set.of()));
        if ((checks.size() > 1 || harness.test().effects() != null) && !numbers.isEmpty()) {
            checks.forEach(check -> numbers.removeAll(check.numbers()));
        }
        numbers.addAll(setAside().keySet());
        return numbers;
    }

    /** Without a description, the checker decides the outcome of each input. */
    private Map<Long, String> setAside() {
        return harness.test().effects() == null ? deadLetters.poll() : new TreeMap<>();
    }

    private List<Input> excuse(List<Input> all) {
        return all.stream()
                .map(one -> excused.contains(one.number()) ? one.excused() : one)
                .toList();
    }

    /** Returns what is wrong with the output that was last read, without evidence. */
    List<Violation> violations() {
        return checks.stream()
                .flatMap(check -> check.violations().stream())
                .filter(supervisor::isProven)
                .toList();
    }

    /** Fails if outputs are missing because the test cannot recognize them. Called when the wait for them has ended. */
    void requireRecognized() {
        checks.forEach(check -> check.misreading(true).ifPresent(Misreading.Sign::fail));
    }

    /** Waits until the output is complete and the application at rest; returns false if output stays missing. */
    boolean awaitEmpty() {
        harness.input().completeRound();
        if (!awaitEmptyOr(() -> false)) {
            return false;
        }
        harness.waits().until(QUIET.plus(latency), harness.traffic()::isAtRest);
        // An aggregate that counts twice passes through its right value.
        return awaitEmptyOr(() -> false);
    }

    /** Waits like {@link #awaitEmpty}, and then a moment for the last commit. */
    boolean awaitEnd() {
        boolean isComplete = awaitEmpty();
        if (isComplete && !harness.commits().committed().isEmpty()) {
            harness.waits().until(QUIET.plus(latency), this::isAllCommitted);
        }
        return isComplete;
    }

    /** Waits until the output is complete or a condition holds; returns false if neither happens. */
    boolean awaitEmptyOr(BooleanSupplier condition) {
        supervisor.await(() -> condition.getAsBoolean() || size() == 0, new MissingOutput(), latency);
        return size == 0 || condition.getAsBoolean();
    }

    /** Returns the input as it is in its topics. */
    List<Input> readInput() {
        harness.input().endTransactions();
        // A commit returns before all partitions have their markers.
        harness.waits()
                .until(
                        harness.test().patience(),
                        () -> isNothingOpen(harness.test().inputs()));
        return harness.input().judged(this::numbersIn);
    }

    /** Reports the records that were set aside, and returns the input with those that need no output. */
    List<Input> finish(List<Input> last) {
        size();
        Map<Long, String> topics = setAside();
        checks.forEach(check -> topics.keySet().removeAll(check.numbers()));
        topics.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
                .forEach((topic, numbers) -> harness.coverage().setAside("in " + topic + ": " + numbers));
        if (harness.test().effects() == null) {
            Set<Long> done =
                    checks.stream().flatMap(check -> check.numbers().stream()).collect(Collectors.toSet());
            deadLetters.contents().forEach(topic -> topic.questions(done).forEach(harness.coverage()::ask));
        }
        return excuse(last);
    }

    boolean isNothingOpen(List<String> topics) {
        return harness.test().cluster().partitionsNow().stream()
                .filter(partition -> topics.contains(partition.topic()))
                .allMatch(partition -> partition.highWatermark().isPresent()
                        && partition.highWatermark().equals(partition.lastStableOffset()));
    }

    @Override
    public void close() {
        deadLetters.close();
        checks.forEach(OutputCheck::close);
    }

    /** The input, as dead letters refer to it. */
    private final class SentInput implements DeadLetters.Input {
        @Override
        public boolean isOfRun(ConsumerRecord<byte[], byte[]> letter) {
            return harness.input().isSinceStart(letter.topic() + "-" + letter.partition(), letter.offset());
        }

        @Override
        public Optional<Long> namedIn(ConsumerRecord<byte[], byte[]> letter) {
            return numbersIn(letter).filter(harness.input()::hasSent).findFirst();
        }

        @Override
        public Map<Long, ProducerRecord<byte[], byte[]>> records() {
            return harness.input().records();
        }

        @Override
        public List<ProducerRecord<byte[], byte[]>> recordsOf(long number) {
            return harness.input().sentRecords(number);
        }
    }

    /** The output during one wait. */
    private final class MissingOutput implements Supervisor.Awaited {
        private long seenChanges = changes;
        private Map<String, Long> endOffsets = harness.input().endOffsets();
        private int updates;
        private int probes;
        private boolean hasRestarted;
        private int idleExaminations;

        @Override
        public Look look() {
            boolean hasChanged = changes != seenChanges;
            seenChanges = changes;
            if (hasChanged) {
                idleExaminations = 0;
                endOffsets = harness.input().endOffsets();
                // An aggregate is wrong until the last record of its key, however steadily it is updated.
                updates += hasAggregation() && updates < inputs.size() && !isAllCommitted() ? 1 : 0;
            }
            return new Look(size, harness.traffic().journal().progressUpTo(endOffsets) + updates, hasChanged);
        }

        @Override
        public boolean isWrongForGood(Runnable onInput) {
            return checks.stream().anyMatch(check -> isWrongForGood(check, onInput)) || cutsShort();
        }

        /**
         * A run that has failed already goes on when the application is idle, and no restart is left that could bring the output.
         * {@link Resumption} gives that output the rest of the patience. A total or an overwritten value cannot be looked at again, so
         * the first wait for one is a whole one.
         */
        private boolean cutsShort() {
            boolean isIdle = harness.phase().hasResumed()
                    && (hasRestarted || !harness.instances().hasDisturbed())
                    && isPastInput()
                    && harness.areGroupsStable(false);
            idleExaminations = isIdle ? idleExaminations + 1 : 0;
            boolean cuts = idleExaminations > 1
                    && (hasProvenLack
                            || (!laterRecordsCover()
                                    && !laterRecordsCoverAPart()
                                    && violations().stream().anyMatch(one -> one.isLack() && one.isOfOneInput())));
            wasCutShort |= cuts;
            return cuts;
        }

        /** An output that the test may be misreading proves nothing. */
        private boolean isWrongForGood(OutputCheck check, Runnable onInput) {
            Optional<Misreading.Sign> sign = isConsumed() ? check.misreading(false) : Optional.empty();
            sign.ifPresent(seen -> harness.progress().hint(Guess.UNRECOGNIZED_OUTPUT, seen::hint));
            return sign.isEmpty() && check.isWrongForGood(behind -> probe(behind, onInput));
        }

        /**
         * Kafka will not deliver the missing records again, and the application writes nothing but its output. A test that has set its
         * patience gets all of it.
         */
        @Override
        public boolean isKeptNowhere() {
            return harness.phase().hasFaults()
                    && harness.test().mayKill()
                    && harness.instances().canKill(0)
                    && harness.test().patience().equals(Description.PATIENCE)
                    && isAllCommitted()
                    && writesOnlyItsOutput()
                    && isNothingOpen(harness.test().outputTopics());
        }

        @Override
        public void onRestart() {
            hasRestarted = true;
            idleExaminations = 0;
            probes = 0;
        }

        private void probe(List<Input> behind, Runnable onInput) {
            // An application that is starting or rebalancing has not even read the last ones.
            boolean isReading = harness.traffic().fetches() > fetchesAtProbe;
            if (!behind.isEmpty()
                    && harness.test().hasTrials()
                    && isReading
                    && !laterRecordsCover()
                    && probes++ < MOST_PROBES) {
                fetchesAtProbe = harness.traffic().fetches();
                harness.input()
                        .sendBehind(behind.stream()
                                .map(Input::key)
                                .distinct()
                                .limit(MOST_PROBED_KEYS)
                                .toList());
                onInput.run();
            }
        }
    }
}
