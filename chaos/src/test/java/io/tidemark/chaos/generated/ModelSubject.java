package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.internal.engine.traffic.Action;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.waiting.Fact;
import io.tidemark.chaos.internal.engine.waiting.RecoveryDecision;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.internal.numbered.recording.Subject;
import io.tidemark.chaos.internal.numbered.twins.Model;
import io.tidemark.chaos.internal.numbered.twins.PreparedRows;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Sample;
import io.tidemark.chaos.internal.numbered.twins.Snapshot;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.internal.content.fields.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Runs one instance of a model in virtual time, and shows it to the judge. */
class ModelSubject implements Subject, ApplicationUnderTest, Time {
    private static final long LOOK_MS = 100;
    private static final long START_MS = 400;

    /** A wait that lasts this long would never end. */
    private static final long LONGEST_RUN_MS = Duration.ofHours(6).toMillis();

    final ModelBackend backend;
    final Oracle oracle;

    final Application form;
    private final Rounds rounds;
    private final boolean isDescribed;
    private final List<Sample> samples = new ArrayList<>();
    private final PreparedRows prepared = new PreparedRows();
    private final Map<Step, ModelNetwork.Step> steps = new LinkedHashMap<>();
    private Optional<Model> model = Optional.empty();
    private Optional<Snapshot> lastRead = Optional.empty();
    private List<Input> inputs = List.of();
    private boolean hasOpenWindows;
    private int endOfSingle = -1;
    private Worker worker;
    private Oracle.Witness witness;
    private long nextStepMs;
    private long requestMs;
    private int starts;
    private int kills;
    private boolean hasErrors;
    private boolean isDisturbed;
    private Optional<Snapshot> seen = Optional.empty();

    ModelSubject(Application form, long seed) {
        this(form, seed, Rounds.ofSeed(seed), false);
    }

    ModelSubject(Application form, long seed, Rounds rounds, boolean isDescribed) {
        this.form = form;
        this.backend = new ModelBackend(form, seed);
        this.oracle = new Oracle(form, backend.stores);
        this.rounds = rounds;
        this.isDescribed = isDescribed;
        start();
    }

    private void start() {
        starts++;
        witness = oracle.witness();
        worker = new Worker(form, backend, witness);
        backend.position = backend.committed;
        nextStepMs = backend.nowMs + START_MS;
        isDisturbed = false;
    }

    /** Keeps the instance from its next step for a time, as a busy machine does. */
    void stall(Duration time) {
        nextStepMs = nowMs() + time.toMillis();
    }

    @Override
    public void beginErrors() {
        if (!hasErrors) {
            backend.reader.beginErrors();
        }
        hasErrors = true;
        seen = Optional.empty();
    }

    void disturb() {
        isDisturbed = true;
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
    public boolean until(Duration most, BooleanSupplier condition) {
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
    public void send(int count) {
        boolean isFirst = samples.isEmpty();
        append(count);
        if (isFirst) {
            closeWindows();
        }
    }

    @Override
    public Time time() {
        return this;
    }

    @Override
    public ApplicationUnderTest application() {
        return this;
    }

    @Override
    public List<Input> inputs() {
        if (isDescribed) {
            // Without a description, the checker decides the outcome of each input.
            Set<Long> setAside = backend.reader.letters().keySet();
            return samples.stream()
                    .map(Sample::input)
                    .map(input -> setAside.contains(input.number()) ? input.excused() : input)
                    .toList();
        }
        if (inputs.size() != samples.size()) {
            inputs = samples.stream().map(Sample::input).toList();
        }
        return inputs;
    }

    @Override
    public void beginTrial(String name) {
        hasOpenWindows = true;
    }

    /** Returns true if the rest of a round would overwrite the values of a trial's input. That round then stays open. */
    boolean needsSingleInput(boolean holdsBack) {
        boolean isSingle = samples.size() % Rounds.SIZE == 0
                && model.filter(known -> holdsBack ? known.hasLastValues() : known.hasOnlyLastValues())
                        .isPresent();
        endOfSingle = isSingle ? samples.size() + 1 : -1;
        return isSingle;
    }

    @Override
    public void sendBatch() {
        send(Rounds.SIZE);
    }

    @Override
    public void sendBehind(List<String> keys) {
        if (!isDescribed) {
            throw new AssertionError("Only a described output is probed");
        }
        // A round has all keys.
        sendBatch();
    }

    @Override
    public void completeRound() {
        if (samples.size() % Rounds.SIZE != 0 && samples.size() != endOfSingle) {
            append(Rounds.SIZE);
        }
        if (hasOpenWindows) {
            hasOpenWindows = false;
            closeWindows();
        }
    }

    private void closeWindows() {
        if (form.flush() == Flush.WINDOW) {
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

    private void append(int count) {
        int end = count == 1
                ? samples.size() + 1
                : (samples.size() / Rounds.SIZE + (count + Rounds.SIZE - 1) / Rounds.SIZE) * Rounds.SIZE;
        Map<Long, Map<String, List<String>>> coming = new TreeMap<>();
        while (samples.size() < end) {
            long number = rounds.from(
                    samples.isEmpty()
                            ? 0
                            : samples.get(samples.size() - 1).input().number() + 1);
            Order order = Order.of(form.order(number).row(), originAt(samples.size()));
            Map<String, List<String>> fields = ModelReader.fieldsOf("value", order.row());
            fields.put("key", List.of(order.customer()));
            samples.add(new Sample(
                    new Input(number, order.customer(), InputFate.THERE, Naming.INPUT + "-0", samples.size(), false),
                    fields));
            backend.log.add(order);
            backend.reader.onInput(number);
            coming.put(number, fields);
        }
        if (form.work() == Application.Work.SETTLE) {
            coming.keySet()
                    .forEach(number -> backend.stores
                            .write(form.stateFor(number))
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
                Map.of(),
                hasErrors));
        return seen.get();
    }

    @Override
    public List<Write> writes() {
        return backend.reader.writes();
    }

    @Override
    public boolean read() {
        Snapshot now = look();
        boolean isSame = lastRead.filter(last ->
                        last.places().equals(now.places()) && last.letters().equals(now.letters()))
                .isPresent();
        lastRead = Optional.of(now);
        return !isSame;
    }

    @Override
    public void onInput(List<Input> known) {}

    @Override
    public Snapshot last() {
        return look();
    }

    @Override
    public boolean isUndecodable() {
        return false;
    }

    @Override
    public void learnAgain(Runnable work) {
        work.run();
    }

    @Override
    public void onLearned(Model learned) {
        model = Optional.of(learned);
    }

    /** Takes the requests so far as the steps. */
    void endLearning() {
        for (ModelNetwork.Step request : backend.network.steps()) {
            Role role = switch (request.peer()) {
                case QUERY -> Role.QUERY;
                case SERVICE -> Role.SERVICE;
                case TOPIC -> Role.PRODUCE;
                case TRANSACTION -> Role.END;
                case GROUP -> Role.COMMIT;
            };
            if (role == Role.END) {
                steps.put(Step.send(0, "", true), request);
            }
            steps.put(new Step(0, role, new Action.Statement(request.name()), request.name(), false), request);
        }
    }

    ModelNetwork.Step requestOf(Step step) {
        return steps.get(step);
    }

    @Override
    public List<WorkCycle> cycles() {
        Set<WorkCycle.Trait> traits =
                form.flush().periodMs < Timing.MOMENT.toMillis() ? Set.of(WorkCycle.Trait.COMMITS_PROMPTLY) : Set.of();
        return List.of(
                new WorkCycle(List.copyOf(steps.keySet()), Set.of(), Set.of(), WorkCycle.Membership.NONE, traits));
    }

    @Override
    public long progress() {
        return backend.network.requests();
    }

    @Override
    public boolean holdsOnlyMemoryAndFiles() {
        return true;
    }

    @Override
    public List<String> logged() {
        return List.of();
    }

    @Override
    public Optional<String> lastError() {
        return Optional.empty();
    }

    @Override
    public Set<Fact> diagnose() {
        return isDisturbed ? Set.of(Fact.DISTURBED) : Set.of();
    }

    @Override
    public void restart(RecoveryDecision how) {
        if (isDisturbed) {
            restartCleanly();
        }
    }

    @Override
    public boolean isAtRest() {
        return nowMs() - requestMs >= Timing.REACTION.toMillis();
    }

    @Override
    public boolean isDelivered() {
        return backend.position == backend.log.size();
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
    public boolean areGroupsStable(boolean isPatient) {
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
    public void restartCleanly() {
        stop();
        start();
    }

    @Override
    public Optional<HeldCommit> sendAndHoldCommit() {
        until(Duration.ofMinutes(1), () -> !canStep());
        backend.holdsCommit = true;
        send(1);
        until(Duration.ofMinutes(1), () -> backend.heldCommit.isPresent());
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
