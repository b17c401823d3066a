package io.tidemark.chaos.internal.numbered;

import io.tidemark.chaos.internal.engine.content.RecordFields;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.numbered.described.DeadLetters.Letter;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.readers.Places;
import io.tidemark.chaos.internal.numbered.recording.ApplicationUnderTest;
import io.tidemark.chaos.internal.numbered.recording.Subject;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.chaos.internal.numbered.twins.Model;
import io.tidemark.chaos.internal.numbered.twins.PreparedRows;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Sample;
import io.tidemark.chaos.internal.numbered.twins.Snapshot;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.fields.Times;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A real application behind its gateways, as the recorder of a history sees it. */
final class LiveSubject implements Subject {
    /** How many of the first preparations get a moment for their records to arrive. */
    private static final int AWAITED_PREPARATIONS = 3;

    final Places reader;
    final BinaryValues binary;
    private final LiveApplication live;
    private final RunState run;
    private final PreparedRows prepared = new PreparedRows();
    private final PreparedRecords preparedRecords = new PreparedRecords();
    private final long startNanos = SystemTime.nanos();
    private final Map<Long, Map<String, List<String>>> fields = new HashMap<>();
    private Map<String, Place> places = Map.of();
    private Map<Long, Letter> letters = Map.of();
    private Map<String, List<Effect>> conflicts = Map.of();
    private List<Sample> samples = List.of();
    private boolean mustReadClosely;
    private int preparations;
    private Predicate<Place> isForeign = place -> false;

    LiveSubject(LiveApplication live, RunState run) {
        this.live = live;
        Description.Effects settings = Objects.requireNonNull(live.test.effects());
        this.run = run;
        this.binary = new BinaryValues(live, settings);
        this.reader = new Places(
                live.test.cluster(),
                live.traffic,
                settings.logins(),
                settings.allowances(),
                live.test.inputs(),
                binary.decoding,
                live.input::hasSent);
        settings.readers().forEach(reader::add);

        live.input.whenPrepared(this::onPrepared);
    }

    private void onPrepared(Map<Long, List<ProducerRecord<byte[], byte[]>>> records) {
        if (preparations++ < AWAITED_PREPARATIONS) {
            live.time().pause(Timing.MOMENT);
            preparedRecords.beforeInput(Collections.min(records.keySet()), reader.readOthers());
        }
        Map<Long, Map<String, List<String>>> coming = new TreeMap<>();
        records.forEach((number, own) -> coming.put(number, RecordFields.of(binary.decoded(own))));
        prepared.onPrepared(
                coming,
                reader.readAfterOwnWrites().values(),
                new Times(
                        SystemTime.now().toEpochMilli(),
                        SystemTime.since(startNanos).toMillis()));
    }

    @Override
    public ApplicationUnderTest application() {
        return live;
    }

    @Override
    public boolean read() {
        Snapshot before = last();
        Map<String, Place> read =
                new TreeMap<>(prepared.effectsIn(mustReadClosely ? reader.readFresh() : reader.read()));
        // The table of another test keeps its first state: no wait may last for it, and the report has to list it.
        read.replaceAll((name, place) -> isForeign.test(place) ? places.getOrDefault(name, place) : place);
        places = mustReadClosely ? read : withoutTicks(read);
        mustReadClosely = false;
        letters = live.fates.deadLetters.poll();
        conflicts = reader.conflicts();
        return !places.equals(before.places())
                || !letters.equals(before.letters())
                || !conflicts.equals(before.conflicts());
    }

    /** Keeps the earlier state of each place in which only times have changed, so that no wait lasts for a clock. */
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

    @Override
    public void onInput(List<Input> inputs) {
        samples = inputs.stream()
                .map(one -> new Sample(
                        one,
                        fields.computeIfAbsent(
                                one.number(),
                                number -> RecordFields.of(binary.decoded(live.input.sentRecords(number))))))
                .toList();
    }

    @Override
    public Snapshot last() {
        return new Snapshot(
                SystemTime.now().toEpochMilli(), samples, places, letters, conflicts, live.fates.hasErrors());
    }

    @Override
    public Snapshot look() {
        run.backlog.size();
        return last();
    }

    @Override
    public Snapshot lookClosely() {
        mustReadClosely = true;
        return look();
    }

    @Override
    public void send(int inputs) {
        boolean isFirst = live.input.sent() == 0;
        live.input.sendTogether(Collections.nCopies(inputs, ""));
        if (isFirst && live.input.closesWindows()) {
            live.input.sendTogether(Collections.nCopies(Rounds.SIZE, ""));
        }
        if (isFirst) {
            Optional.ofNullable(live.test.inputRecords())
                    .flatMap(Description.InputRecords::describe)
                    .ifPresent(run.progress::say);
        }
    }

    @Override
    public List<Write> writes() {
        return reader.writes();
    }

    @Override
    public boolean isUndecodable() {
        return binary.mustEndRun();
    }

    @Override
    public void learnAgain(Runnable work) {
        live.traffic.learn(true);
        work.run();
        live.traffic.learn(false);
    }

    @Override
    public void onLearned(Model model) {
        live.input.onLearned(model);
        isForeign = model::isForeign;
        Snapshot now = look();
        reader.readOthers().stream()
                .filter(topic ->
                        preparedRecords.hasOthers(topic, record -> model.numbersIn(topic.with(List.of(record)), now)))
                .forEach(topic -> run.reportBypass(
                        topic.name(),
                        ". If it is the test's, leave the topic out with ignoring(\"" + topic.name() + "\")"));
    }

    @Override
    public Optional<HeldCommit> sendAndHoldCommit() {
        Trigger trigger = new Trigger(
                (exchange, step, request) -> step.stage() == 0 && step.isCommit(),
                false,
                Trigger.Needs.NEW_INPUT,
                hit -> hit.exchange().hold());
        live.traffic.arm(trigger);
        try {
            send(1);
            live.time().until(live.test.patience(), () -> trigger.hit().isPresent() || run.backlog.isAllCommitted());
        } finally {
            live.traffic.disarm();
        }
        return trigger.hit().map(Held::new);
    }

    @Override
    public void doing(String text) {
        run.progress.doing(text);
    }

    private final class Held implements HeldCommit {
        private final TriggeredRequest hit;

        Held(TriggeredRequest hit) {
            this.hit = hit;
        }

        @Override
        public void release() {
            live.traffic.healAll();
        }

        @Override
        public void lose() {
            live.traffic
                    .journal()
                    .onFault(hit.instance(), FaultSelection.SECOND_DELIVERY, FaultSelection.SECOND_DELIVERY);
            live.instances.disturb(hit.instance(), () -> {
                live.instances.kill(hit.instance(), hit.point(), () -> true);
                return "";
            });
            live.traffic.healAll();
            live.instances.startAll();
        }
    }
}
