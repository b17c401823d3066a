package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.Observation.InputFate;
import io.tidemark.chaos.judge.effects.PreparedRows;
import io.tidemark.chaos.judge.effects.Rounds;
import io.tidemark.chaos.judge.effects.Sample;
import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.effects.Write;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.record.Subject;
import io.tidemark.effects.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Runs one instance of a model in virtual time, and shows it to the recorder of the judge. */
class ModelSubject implements Subject {
    private static final long LOOK_MS = 100;
    private static final long START_MS = 400;

    /** A wait that lasts this long would never end. */
    private static final long LONGEST_RUN_MS = Duration.ofHours(6).toMillis();

    final ModelBackend backend;
    final Oracle oracle;

    private final Application application;
    private final Rounds rounds;
    private final List<Sample> samples = new ArrayList<>();
    private final PreparedRows prepared = new PreparedRows();
    private Worker worker;
    private Oracle.Witness witness;
    private long nextStepMs;
    private long requestMs;
    private int starts;
    private int kills;
    private boolean hasErrors;
    private boolean isDisturbed;
    private Optional<Snapshot> seen = Optional.empty();

    ModelSubject(Application application, long seed) {
        this.application = application;
        this.backend = new ModelBackend(application, seed);
        this.oracle = new Oracle(application, backend.stores);
        this.rounds = Rounds.ofSeed(seed).ofEqualLength();
        start();
    }

    private void start() {
        starts++;
        witness = oracle.witness();
        worker = new Worker(application, backend, witness);
        backend.position = backend.committed;
        nextStepMs = backend.nowMs + START_MS;
        isDisturbed = false;
    }

    /** Keeps the instance from its next step for a time, as a busy machine does. */
    void stall(Duration time) {
        nextStepMs = nowMs() + time.toMillis();
    }

    /** Says that the instance may get errors from now on. */
    void beginErrors() {
        if (!hasErrors) {
            backend.reader.beginErrors();
        }
        hasErrors = true;
        isDisturbed = true;
        seen = Optional.empty();
    }

    boolean isDisturbed() {
        return isDisturbed;
    }

    int kills() {
        return kills;
    }

    /** Ends the instance without a fault. */
    void stop() {
        witness.onStop();
    }

    private boolean canStep() {
        return backend.heldCommit.isEmpty() && (worker.hasWork() || backend.position < backend.log.size());
    }

    /** An instance that only waits for its timer keeps polling, so it looks idle. */
    private long dueMs() {
        return canStep()
                ? nextStepMs
                : worker.nextTick()
                        .filter(tick -> backend.heldCommit.isEmpty())
                        .map(tick -> Math.max(
                                nextStepMs,
                                Duration.between(ModelBackend.START, tick).toMillis()))
                        .orElse(Long.MAX_VALUE);
    }

    private void runUntil(long endMs) {
        while (dueMs() <= endMs) {
            backend.nowMs = Math.max(backend.nowMs, dueMs());
            requestMs = backend.nowMs;
            seen = Optional.empty();
            try {
                nextStepMs = backend.nowMs + worker.step();
            } catch (ModelNetwork.Killed e) {
                kills++;
                start();
            }
        }
        backend.nowMs = endMs;
        if (endMs > LONGEST_RUN_MS) {
            throw new IllegalStateException("The verdict does not end");
        }
    }

    @Override
    public long nowMs() {
        return backend.nowMs;
    }

    /** The looks become rarer in a long wait, as on a busy machine, because they take most of the CPU time. */
    @Override
    public boolean await(Duration most, BooleanSupplier condition) {
        long startMs = nowMs();
        while (!condition.getAsBoolean()) {
            long waitedMs = nowMs() - startMs;
            if (waitedMs >= most.toMillis()) {
                return false;
            }
            runUntil(nowMs() + Math.min(most.toMillis() - waitedMs, Math.min(LOOK_MS + waitedMs / 2, 9 * LOOK_MS)));
        }
        return true;
    }

    @Override
    public void send(int inputs) {
        boolean isFirst = samples.isEmpty();
        append(inputs);
        if (isFirst) {
            closeWindows();
        }
    }

    void closeWindows() {
        if (application.flush() == Flush.WINDOW) {
            append(Rounds.SIZE);
        }
    }

    /** Each round has a window of its own. */
    private static Order.Origin originAt(int offset) {
        return new Order.Origin(
                0,
                offset,
                ModelBackend.START.toEpochMilli()
                        + (offset / Rounds.SIZE + 1) * Flush.WINDOW.periodMs
                        + offset % Rounds.SIZE);
    }

    private void append(int inputs) {
        int end = inputs == 1
                ? samples.size() + 1
                : (samples.size() / Rounds.SIZE + (inputs + Rounds.SIZE - 1) / Rounds.SIZE) * Rounds.SIZE;
        Map<Long, Map<String, List<String>>> coming = new TreeMap<>();
        while (samples.size() < end) {
            long number = rounds.from(
                    samples.isEmpty()
                            ? 0
                            : samples.get(samples.size() - 1).input().number() + 1);
            Order order = Order.of(application.order(number).row(), originAt(samples.size()));
            Map<String, List<String>> fields = ModelReader.fieldsOf("value", order.row());
            fields.put("key", List.of(order.customer()));
            samples.add(new Sample(
                    new Input(number, order.customer(), InputFate.THERE, Naming.INPUT + "-0", samples.size(), false),
                    fields));
            backend.log.add(order);
            backend.reader.onInput(number);
            coming.put(number, fields);
        }
        if (application.work() == Application.Work.SETTLE) {
            coming.keySet().forEach(number -> backend.stores
                    .write(application.stateFor(number))
                    .forEach(change -> backend.reader.onOwnWrite(change.table())));
            prepared.onPrepared(
                    coming,
                    backend.reader.places().values(),
                    new Times(backend.now().toEpochMilli(), nowMs()));
        }
        seen = Optional.empty();
    }

    /** Returns the same snapshot as long as nothing has happened. */
    @Override
    public Snapshot look() {
        return seen.orElseGet(this::lookClosely);
    }

    @Override
    public Snapshot lookClosely() {
        seen = Optional.of(new Snapshot(
                backend.now().toEpochMilli(),
                List.copyOf(samples),
                prepared.effectsIn(backend.reader.places()),
                backend.reader.letters(),
                hasErrors));
        return seen.get();
    }

    @Override
    public List<Write> writes() {
        return backend.reader.writes();
    }

    boolean isAtRest() {
        return nowMs() - requestMs >= Timing.REACTION.toMillis();
    }

    @Override
    public boolean isConsumed() {
        return backend.position == backend.log.size() && isAtRest();
    }

    @Override
    public Commits commits() {
        return backend.committed == backend.log.size()
                ? Commits.ALL
                : backend.committed == 0 ? Commits.NONE : Commits.SOME;
    }

    @Override
    public boolean isBusy() {
        return worker.hasWork() || nextStepMs > nowMs();
    }

    @Override
    public boolean areGroupsStable() {
        return true;
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public int deliveries() {
        return backend.deliveries;
    }

    @Override
    public void restart() {
        stop();
        start();
    }

    @Override
    public Optional<HeldCommit> sendAndHoldCommit() {
        await(Duration.ofMinutes(1), () -> !canStep());
        backend.holdsCommit = true;
        send(1);
        await(Duration.ofMinutes(1), () -> backend.heldCommit.isPresent());
        backend.holdsCommit = false;
        return backend.heldCommit.map(commit -> new HeldCommit() {
            @Override
            public void release() {
                backend.heldCommit = Optional.empty();
                commit.run();
                seen = Optional.empty();
            }

            @Override
            public void lose() {
                backend.heldCommit = Optional.empty();
                kills++;
                start();
            }
        });
    }

    @Override
    public void doing(String text) {}
}
