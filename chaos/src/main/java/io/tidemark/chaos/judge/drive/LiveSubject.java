package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.PreparedRows;
import io.tidemark.chaos.judge.effects.Rounds;
import io.tidemark.chaos.judge.effects.Sample;
import io.tidemark.chaos.judge.effects.Snapshot;
import io.tidemark.chaos.judge.effects.Write;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Trigger;
import io.tidemark.chaos.judge.plan.Selection;
import io.tidemark.chaos.judge.read.Places;
import io.tidemark.chaos.judge.read.RecordFields;
import io.tidemark.chaos.judge.record.Subject;
import io.tidemark.chaos.judge.record.Subject.Commits;
import io.tidemark.chaos.judge.report.Policy.Option;
import io.tidemark.chaos.time.SystemTime;
import io.tidemark.effects.Times;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A real application behind its gateways, as the recorder of a history sees it. */
final class LiveSubject implements Subject {
    private final Harness harness;
    private final Backlog backlog;
    private final Places reader;
    private final BinaryValues binary;
    private final PreparedRows prepared = new PreparedRows();
    private final long startNanos = SystemTime.nanos();
    private final Map<Long, Map<String, List<String>>> fields = new HashMap<>();
    private Map<String, Place> places = Map.of();
    private Map<Long, Snapshot.Letter> letters = Map.of();
    private List<Sample> samples = List.of();
    private boolean mustReadClosely;

    LiveSubject(Harness harness, Backlog backlog, Places reader, BinaryValues binary) {
        this.binary = binary;
        this.harness = harness;
        this.backlog = backlog;
        this.reader = reader;
        Objects.requireNonNull(harness.test().effects()).readers().forEach(reader::add);
        if (harness.test().policy().has(Option.READS_CONTENT)) {
            reader.splitBulkRequests(harness.input()::hasSent);
        }
        harness.input().whenPrepared(this::onPrepared);
    }

    private void onPrepared(Map<Long, List<ProducerRecord<byte[], byte[]>>> records) {
        Map<Long, Map<String, List<String>>> coming = new TreeMap<>();
        records.forEach((number, own) -> coming.put(number, RecordFields.of(binary.decoded(own))));
        prepared.onPrepared(
                coming,
                reader.readAfterOwnWrites().values(),
                new Times(SystemTime.now().toEpochMilli(), nowMs()));
    }

    /** Reads the effects. Returns true if they have changed. */
    boolean read() {
        Map<String, Place> before = places;
        Map<Long, Snapshot.Letter> earlier = letters;
        places = mustReadClosely
                ? prepared.effectsIn(reader.readFresh())
                : withoutTicks(prepared.effectsIn(reader.read()));
        mustReadClosely = false;
        letters = backlog.letters();
        return !places.equals(before) || !letters.equals(earlier);
    }

    /** A row in which only the clock has moved is no work of the application, so no wait may last for it. */
    private Map<String, Place> withoutTicks(Map<String, Place> read) {
        Times times = new Times(SystemTime.now().toEpochMilli(), 0);
        Map<String, Place> now = new TreeMap<>(read);
        now.replaceAll((name, place) -> Optional.ofNullable(places.get(name))
                .filter(old -> old.traits().equals(place.traits()) && !place.hasChangedSince(old, times))
                .orElse(place));
        return now;
    }

    void readClosely() {
        mustReadClosely = true;
        read();
    }

    void onInput(List<Input> inputs) {
        samples = inputs.stream()
                .map(input -> new Sample(
                        input,
                        fields.computeIfAbsent(
                                input.number(),
                                number -> RecordFields.of(
                                        binary.decoded(harness.input().sentRecords(number))))))
                .toList();
    }

    /** Returns the fields of each input, by its number. */
    Map<Long, Map<String, List<String>>> fields() {
        return Collections.unmodifiableMap(fields);
    }

    /** Returns what was read last. */
    Snapshot last() {
        return new Snapshot(
                SystemTime.now().toEpochMilli(),
                samples,
                places,
                letters,
                harness.phase().hasErrors());
    }

    @Override
    public Snapshot look() {
        backlog.size();
        return last();
    }

    @Override
    public Snapshot lookClosely() {
        mustReadClosely = true;
        return look();
    }

    @Override
    public long nowMs() {
        return SystemTime.since(startNanos).toMillis();
    }

    @Override
    public boolean await(Duration most, BooleanSupplier condition) {
        return harness.waits().until(most, condition);
    }

    @Override
    public void send(int inputs) {
        boolean isFirst = harness.input().sent() == 0;
        harness.input().sendTogether(Collections.nCopies(inputs, ""));
        if (isFirst && (harness.input().closesWindows() || mayHaveDeletedItsState())) {
            harness.input().sendTogether(Collections.nCopies(Rounds.SIZE, ""));
        }
        if (isFirst) {
            Optional.ofNullable(harness.test().inputRecords())
                    .flatMap(Description.InputRecords::describe)
                    .ifPresent(harness.progress()::say);
        }
    }

    /** A table is first read after a write, so only the next round shows that the application deletes what the test has written. */
    private boolean mayHaveDeletedItsState() {
        return harness.test().preparation() != null
                && await(
                        harness.test().patience(),
                        () -> isConsumed()
                                && (commits() == Commits.ALL
                                        || (!isBusy() && !look().places().isEmpty())))
                && lookClosely().places().values().stream()
                        .allMatch(place -> place.effects().isEmpty());
    }

    @Override
    public List<Write> writes() {
        return reader.writes();
    }

    @Override
    public boolean isConsumed() {
        return backlog.isConsumed();
    }

    @Override
    public Commits commits() {
        if (harness.test().source() != null || backlog.isAllCommitted()) {
            return Commits.ALL;
        }
        return harness.commits().committed().isEmpty() ? Commits.NONE : Commits.SOME;
    }

    @Override
    public boolean isBusy() {
        return harness.instances().running().stream()
                .map(life -> harness.traffic().of(life.instance()))
                .anyMatch(instance -> instance.hasFetched()
                        && !instance.group().isPolling()
                        && !instance.group().isJoining());
    }

    @Override
    public boolean areGroupsStable() {
        return harness.areGroupsStable(true);
    }

    @Override
    public int starts() {
        return harness.instances().starts();
    }

    @Override
    public int deliveries() {
        return harness.traffic().fetches();
    }

    @Override
    public void restart() {
        harness.instances().leave(0);
        harness.instances().start(0);
    }

    @Override
    public Optional<HeldCommit> sendAndHoldCommit() {
        Trigger trigger = new Trigger(
                (exchange, step, request) -> step.stage() == 0 && isCommit(step),
                false,
                Trigger.Needs.NEW_INPUT,
                hit -> hit.exchange().hold());
        harness.traffic().arm(trigger);
        try {
            send(1);
            await(harness.test().patience(), () -> trigger.hit().isPresent() || backlog.isAllCommitted());
        } finally {
            harness.traffic().disarm();
        }
        return trigger.hit().map(Held::new);
    }

    /** Returns true for a request after which Kafka does not deliver the input again. */
    static boolean isCommit(Step step) {
        return step.role() == Step.Role.END || (step.role() == Step.Role.COMMIT && !step.isInTransaction());
    }

    @Override
    public void doing(String text) {
        harness.progress().doing(text);
    }

    private final class Held implements HeldCommit {
        private final Hit hit;

        Held(Hit hit) {
            this.hit = hit;
        }

        @Override
        public void release() {
            harness.traffic().healAll();
        }

        @Override
        public void lose() {
            harness.traffic().journal().onFault(hit.instance(), Selection.SECOND_DELIVERY);
            harness.instances().disturb(hit.instance(), () -> {
                harness.instances().kill(hit.instance(), hit.point(), () -> true);
                return "";
            });
            harness.traffic().healAll();
            harness.instances().startAll();
        }
    }
}
