package io.tidemark.chaos.internal.numbered.twins;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.internal.content.fields.Fields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** Each application is a function that leaves the effects of one input. A fault calls it twice, or not at all. */
abstract class Scripted {
    final Rounds rounds = Rounds.ofSeed(1);
    final List<Sample> samples = new ArrayList<>();
    final Map<String, Map<String, Effect>> contents = new TreeMap<>();
    final SplittableRandom random = new SplittableRandom(1);
    Allowances allowances = new Allowances(Set.of(), Set.of(), false, false);
    LongFunction<String> input = n -> "{\"id\": \"o-" + n + "\", \"amount\": " + amountOf(n) + "}";
    LongConsumer application;
    Model model;
    Snapshot right;
    OldRows old = OldRows.NONE;
    int sequence;
    long offset;

    Policy policy = Policy.ALLOWS_NOTHING;
    boolean mayHaveErrors = true;
    long nowMs = System.currentTimeMillis();
    final Map<String, Set<Place.Trait>> traits = new HashMap<>();
    final Map<String, List<Effect>> conflicts = new HashMap<>();
    final Set<String> occupied = new HashSet<>();
    final List<Write> writes = new ArrayList<>();
    private final List<History.Phase> phases = new ArrayList<>();
    private Baseline baseline;

    static long amountOf(long number) {
        return 10 + number % 5 * 10;
    }

    void put(String place, String key, String json) {
        contents.computeIfAbsent(place, first -> new LinkedHashMap<>())
                .put(key, new Effect(key, Fields.of("v", json.getBytes(UTF_8)), key));
    }

    void add(String table, String key, int amount) {
        Effect row = contents.getOrDefault(table, Map.of()).get(key);
        put(
                table,
                key,
                ""
                        + (amount
                                + (row == null
                                        ? 0
                                        : Long.parseLong(row.valuesAt("v").get(0)))));
    }

    void append(String place, String json) {
        put(place, "" + sequence++, json);
    }

    void learn(LongConsumer work) {
        application = work;
        long startMs = nowMs;
        List<Snapshot> snapshots = new ArrayList<>();
        for (int count : List.of(1, 1, 1, 2)) {
            IntStream.range(0, count).forEach(_ -> round(-1, -1));
            snapshots.add(snapshot());
        }
        baseline = new Baseline(startMs, snapshots, List.copyOf(writes), Set.of());
        model = new Model(baseline, allowances);
        right = snapshot();
    }

    /** Returns what is wrong with a round in which the inputs at these positions are processed twice, and never. */
    List<String> trial(int repeated, int lost) {
        round(repeated, lost);
        List<String> found = new Checker(baseline, allowances, policy)
                .findingsBetween(right, snapshot()).stream()
                        .map(Deviation::sentence)
                        .toList();
        right = end(History.Kind.TRIAL);
        return found;
    }

    /** Runs a trial in which the first input gets other work than the usual one. */
    void trial(LongConsumer unusual) {
        LongConsumer usual = application;
        application = n -> (Rounds.positionOf(n) == 0 ? unusual : usual).accept(n);
        trial(-1, -1);
        application = usual;
    }

    Snapshot end(History.Kind kind) {
        phases.add(new History.Phase(kind, snapshot()));
        return snapshot();
    }

    void allowing(String... allowed) {
        policy = new Policy(Set.of(allowed));
    }

    private History history() {
        return new History(baseline, phases, writes, occupied, snapshot());
    }

    Assessment assessment() {
        return new Checker(baseline, allowances, policy).check(history());
    }

    List<String> findings() {
        return assessment().findings().stream().map(Deviation::sentence).toList();
    }

    Report report() {
        Coverage coverage = new Coverage(policy);
        new Accounting(model, history(), assessment(), coverage).report();
        return coverage.report("", 0, 0, List.of());
    }

    List<Question> questions() {
        return report().questions();
    }

    List<String> differences() {
        return questions().stream().map(Question::difference).toList();
    }

    void round(int repeated, int lost) {
        for (int position = 0; position < Rounds.SIZE; position++) {
            long number = send();
            IntStream.range(0, position == lost ? 0 : position == repeated ? 2 : 1)
                    .forEach(_ -> application.accept(number));
        }
    }

    long send() {
        // The markers of transactions have offsets too.
        offset += samples.size() % 7 == 0 ? 2 : 1;
        nowMs += 100;
        long number = rounds.from(
                samples.isEmpty() ? 0 : samples.get(samples.size() - 1).number() + 1);
        samples.add(new Sample(
                new Input(number, "c" + number % 5, InputFate.THERE, "orders-" + number % 5 % 2, offset, false),
                Fields.of("value", input.apply(number).getBytes(UTF_8))));
        return number;
    }

    /** The name of a place says what it is. */
    Snapshot snapshot() {
        Map<String, Place> places = new TreeMap<>();
        contents.forEach((name, effects) -> places.put(
                name,
                new Place(
                        name,
                        "",
                        name.endsWith("topic")
                                ? Place.Kind.TOPIC
                                : name.contains(" POST ") ? Place.Kind.REQUESTS : Place.Kind.TABLE,
                        List.copyOf(effects.values()),
                        Set.of(),
                        traits.getOrDefault(name, Set.of()),
                        old)));
        return new Snapshot(nowMs, List.copyOf(samples), places, Map.of(), Map.copyOf(conflicts), mayHaveErrors);
    }
}
