package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.DeadLetters;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.Observation.InputFate;
import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.report.Progress.Guess;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.chaos.judge.run.SourceCalls;
import io.tidemark.waiting.Deadline;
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

/**
 * Waits until the application has processed the input so far. It waits for the patience of the test, unless it is certain that
 * waiting cannot mend the output.
 */
final class Backlog implements AutoCloseable {
    /** The least time without output after which the application is taken to have nothing left to do. */
    static final Duration QUIET = Duration.ofSeconds(1);
    /** The least time without output after which a disturbed instance is restarted: two default heartbeat intervals. */
    private static final Duration STALLED = Duration.ofSeconds(6);
    /** How often more records are sent in one wait, to see whether the application has gone on. */
    private static final int MOST_PROBES = 3;

    private static final int MOST_PROBED_KEYS = 50;

    /** The numbers that a later record may overtake, if it is repeated after them. */
    final Set<Long> replayed = new HashSet<>();

    private final Harness harness;
    private final List<OutputCheck> checks = new ArrayList<>();
    private final DeadLetters deadLetters;
    /** The inputs that a dead letter carries whole. */
    private final Set<Long> carried = new HashSet<>();

    private List<Input> inputs = List.of();
    private Set<Long> excused = Set.of();
    private int size;
    private int fetchesAtProbe;
    private long changedNanos;
    private Duration latency = Duration.ZERO;
    private boolean isAfterBrokenConnection;
    /**
     * True if the application has once stood still after a broken connection until it was restarted, without another request. Its
     * pool keeps broken connections, as HikariCP does with those of H2, so the next restart need not wait as long.
     */
    private boolean neverReconnects;

    Backlog(Harness harness) {
        this.harness = harness;
        this.deadLetters = new DeadLetters(
                harness.test().cluster(),
                harness.traffic().topics(),
                Stream.concat(harness.test().inputs().stream(), harness.test().writtenTopics().stream())
                        .toList(),
                this::numberOfDeadLetter);
    }

    /** Adds an output that has to be complete. */
    void watch(OutputCheck check) {
        checks.add(check);
    }

    /** Returns the number of the record of which a dead letter is a copy, an output or an envelope; negative if none. */
    private long numberOfDeadLetter(ConsumerRecord<byte[], byte[]> letter) {
        long number = !harness.input().isSinceStart(letter.topic() + "-" + letter.partition(), letter.offset())
                ? -1
                : numbersIn(letter)
                        .filter(harness.input()::hasSent)
                        .findFirst()
                        .orElseGet(() ->
                                DeadLetters.numberOf(letter, harness.input().records()));
        if (number >= 0
                && harness.input().sentRecords(number).stream()
                        .anyMatch(record -> DeadLetters.numberOf(letter, Map.of(number, record)) == number)) {
            carried.add(number);
        }
        return number;
    }

    /** Returns the dead letter of each input that has one. */
    Map<Long, Snapshot.Letter> letters() {
        Map<Long, Snapshot.Letter> letters = new TreeMap<>();
        deadLetters
                .poll()
                .forEach((number, topic) -> letters.put(number, new Snapshot.Letter(topic, carried.contains(number))));
        return letters;
    }

    private Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record) {
        return checks.stream().flatMap(check -> check.numbersIn(record));
    }

    /** Waits for the output of the records that were just sent, and keeps the time. Returns false if it stays missing. */
    boolean measureLatency() {
        long sentNanos = System.nanoTime();
        boolean isComplete = awaitEmptyOr(() -> false);
        latency = Duration.ofNanos(System.nanoTime() - sentNanos);
        return isComplete;
    }

    /** Says whether the fault before the next waits has broken a connection to a service. */
    void followBrokenConnection(boolean hasBroken) {
        isAfterBrokenConnection = hasBroken;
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
                || (harness.test().effects() != null && !isDelivered());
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

    boolean hasAggregation() {
        return checks.stream().anyMatch(OutputCheck::isAggregation);
    }

    boolean laterRecordsCover() {
        return checks.stream().anyMatch(OutputCheck::laterRecordsCover);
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
            changedNanos = System.nanoTime();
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
        return checks.stream().flatMap(check -> check.violations().stream()).toList();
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
            harness.waits().until(QUIET, this::isAllCommitted);
        }
        return isComplete;
    }

    /** Waits until the output is complete or a condition holds; returns false if neither happens. */
    boolean awaitEmptyOr(BooleanSupplier condition) {
        changedNanos = System.nanoTime();
        Wait wait = new Wait();
        harness.waits().until(() -> condition.getAsBoolean() || size() == 0 || wait.isInVain());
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

    /** One wait for missing output. */
    private final class Wait {
        private int least = Integer.MAX_VALUE;
        private long progressNanos;
        private final Deadline patience = Deadline.after(harness.test().patience());
        private long examinedNanos = System.nanoTime();
        private final long exchangesAtStart = harness.traffic().services().exchanges();
        private int probes;
        private boolean hasEmptiedMemory;

        boolean isInVain() {
            if (size < least) {
                least = size;
                goOn();
            }
            Duration quiet = QUIET.plus(latency.multipliedBy(2));
            if (Timing.hasPassed(quiet, changedNanos) && Timing.hasPassed(quiet, examinedNanos)) {
                examinedNanos = System.nanoTime();
                if (checks.stream().anyMatch(this::isWrongForGood)) {
                    return true;
                }
                if (hasEmptiedMemory
                        && Timing.hasPassed(quiet, progressNanos)
                        && harness.areGroupsStable(false)
                        && seemsKeptNowhere()) {
                    harness.progress()
                            .hint(
                                    Guess.LOSS,
                                    () -> "The output is probably lost: the offsets of its input are committed, and a"
                                            + " restart has not brought it. Only a place that the test cannot see, such as a file, may still hold it.");
                }
            }
            boolean isOver = patience.hasPassed();
            boolean isCutOff =
                    isAfterBrokenConnection && harness.traffic().services().exchanges() == exchangesAtStart;
            if ((isOver || hasStalled(quiet, isCutOff)) && restart(isOver)) {
                neverReconnects |= isCutOff;
                probes = 0;
                goOn();
                return false;
            }
            return isOver;
        }

        /** An output that the test may be misreading proves nothing. */
        private boolean isWrongForGood(OutputCheck check) {
            Optional<Misreading.Sign> sign = isConsumed() ? check.misreading(false) : Optional.empty();
            sign.ifPresent(seen -> harness.progress().hint(Guess.UNRECOGNIZED_OUTPUT, seen::hint));
            return sign.isEmpty() && check.isWrongForGood(this::probe);
        }

        private boolean hasStalled(Duration quiet, boolean isCutOff) {
            return (isCutOff && neverReconnects && Timing.hasPassed(quiet, progressNanos))
                    || Timing.hasPassed(
                            harness.test().source() == null ? STALLED.plus(latency) : quiet.plus(QUIET), progressNanos)
                    || (!hasEmptiedMemory
                            && Timing.hasPassed(quiet.multipliedBy(2), progressNanos)
                            && harness.traffic().isAtRest()
                            && seemsKeptNowhere());
        }

        private void goOn() {
            progressNanos = System.nanoTime();
            patience.restart();
        }

        private boolean restart(boolean isOver) {
            if (!hasEmptiedMemory && seemsKeptNowhere()) {
                hasEmptiedMemory = harness.instances().restartSilent(life -> true);
                return hasEmptiedMemory;
            }
            return harness.instances().restartDisturbed()
                    || (isOver && harness.instances().restartFinished());
        }

        /**
         * Returns true if only the memory or a file of the instances can still have the missing records: Kafka will not deliver them
         * again, and the application writes nothing but its output. A test that has set its patience gets all of it.
         */
        private boolean seemsKeptNowhere() {
            return harness.phase().hasFaults()
                    && harness.test().mayKill()
                    && harness.test().patience().equals(Description.PATIENCE)
                    && writesOnlyItsOutput()
                    && isAllCommitted()
                    && isNothingOpen(harness.test().outputTopics());
        }

        private void probe(List<Input> behind) {
            // An application that is starting or rebalancing has not even read the last ones.
            boolean isReading = harness.traffic().fetches() > fetchesAtProbe;
            if (!behind.isEmpty()
                    && harness.test().hasTrials()
                    && isReading
                    && !laterRecordsCover()
                    && probes++ < MOST_PROBES) {
                fetchesAtProbe = harness.traffic().fetches();
                int sent = harness.input().sent();
                harness.input()
                        .sendBehind(behind.stream()
                                .map(Input::key)
                                .distinct()
                                .limit(MOST_PROBED_KEYS)
                                .toList());
                // Otherwise an application that works off these records would seem to stand still.
                least += hasAggregation() ? 0 : (harness.input().sent() - sent) * checks.size();
            }
        }
    }
}
