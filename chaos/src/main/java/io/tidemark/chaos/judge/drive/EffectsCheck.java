package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.check.ExactlyOnceChecker;
import io.tidemark.chaos.judge.check.Observation;
import io.tidemark.chaos.judge.check.Observation.Input;
import io.tidemark.chaos.judge.check.OutputFormat;
import io.tidemark.chaos.judge.effects.Deviation;
import io.tidemark.chaos.judge.effects.Effect;
import io.tidemark.chaos.judge.effects.Normal;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.Rounds;
import io.tidemark.chaos.judge.effects.Sample;
import io.tidemark.chaos.judge.effects.Stock;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.read.Places;
import io.tidemark.chaos.judge.read.RecordFields;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.effects.Names;
import io.tidemark.state.RecordText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** Compares all effects of the application with those of undisturbed input. It needs no description of the output. */
final class EffectsCheck implements OutputCheck {
    private final Harness harness;
    private final Backlog backlog;
    private final Description.Effects settings;
    private final Places reader;
    private final EffectsLearning learning;
    private final Confirmation confirmation;
    private final Map<Long, Map<String, List<String>>> fields = new HashMap<>();

    private Map<String, Place> places = Map.of();
    private Map<String, Place> beforeInput = Map.of();
    private List<Sample> samples = List.of();
    /** Null before it is learned, and if nothing can be compared. */
    private @Nullable Normal normal;
    /** The last moment of rest at which all was right. */
    private Stock right = new Stock(List.of(), Map.of());

    private List<Deviation> deviations = List.of();

    EffectsCheck(Harness harness, Backlog backlog, Description.Effects settings) {
        this.harness = harness;
        this.backlog = backlog;
        this.settings = settings;
        this.reader = new Places(
                harness.test().cluster(),
                harness.traffic(),
                settings.logins(),
                settings.allowances(),
                harness.test().inputs());
        this.learning = new EffectsLearning(harness, backlog, settings.allowances(), this::takeStock);
        this.confirmation = new Confirmation(harness, backlog, this, learning);
    }

    /** Learns what is normal, before the script and the trials. */
    @Override
    public void open() {
        for (String name : settings.logins().unrouted()) {
            if (!settings.allowances().ignores(name)) {
                throw new IllegalStateException("The data source [" + name
                        + "] is not behind the proxy, so the test can neither inject faults into its"
                        + " requests nor compare its rows. Give the application a URL with a host and a"
                        + " port, such as that of a container or of H2's TCP server;"
                        + " or leave it out with ignoring(\"" + name + "\")");
            }
        }
        read();
        beforeInput = places;
        harness.input().beginTrial("");
        if (learning.warmUp()) {
            // A service may have shown only now what an earlier run has left.
            harness.input().skipTo(firstFreeNumber());
            learn();
        } else {
            giveUp("no effect was seen: the application has changed no topic, table or"
                    + " service that the test can read. Check that it accepts the input, and"
                    + " that it reaches its services through the proxy");
        }
    }

    void learn() {
        Normal learned = learning.learn();
        normal = learned;
        markRight(takeStock());
        backlog.compare();
        learned.disagreements().forEach((name, how) -> confirmation.notShown(Confirmation.disagreement(how), name));
        if (learned.isEmpty()) {
            giveUp("no effect was seen that the test can relate to the input. Give each input an"
                    + " id of its own, for example with ${n} in inputExample(...)");
        }
        reader.readOthers().stream()
                .filter(topic -> !learned.numbersIn(topic, right).isEmpty())
                .forEach(topic -> harness.reportBypass(topic.name()));
    }

    void giveUp(String why) {
        normal = null;
        deviations = List.of();
        harness.giveUp(why);
    }

    Optional<Normal> normal() {
        return Optional.ofNullable(normal);
    }

    /** Returns those of the last comparison. */
    List<Deviation> deviations() {
        return deviations;
    }

    Stock right() {
        return right;
    }

    void markRight(Stock now) {
        right = now;
        confirmation.onRight();
    }

    /** Reads and compares all, and returns it. */
    Stock takeStock() {
        backlog.size();
        return stock();
    }

    private Stock stock() {
        return new Stock(samples, places);
    }

    @Override
    public long firstFreeNumber() {
        return settings.rounds().after(places.values());
    }

    @Override
    public Stream<Long> numbersIn(ConsumerRecord<byte[], byte[]> record) {
        return Stream.of(record.value(), record.key())
                .flatMap(content -> OutputFormat.allNumbers(RecordText.shown(content)).stream());
    }

    @Override
    public boolean read() {
        Map<String, Place> before = places;
        places = reader.read();
        return !places.equals(before);
    }

    @Override
    public Set<Long> numbers() {
        return normal().map(known -> known.numbers(stock())).orElse(Set.of());
    }

    /** A table that only errors write is a place for dead letters. */
    @Override
    public Map<Long, String> setAside() {
        Normal known = normal;
        Map<Long, String> tables = new TreeMap<>();
        if (known != null && harness.phase().hasErrors()) {
            places.values().stream()
                    .filter(place -> place.kind() == Place.Kind.TABLE
                            && !place.effects().isEmpty()
                            && known.isNew(place)
                            && !isInSteps(place))
                    .forEach(table ->
                            known.numbersIn(table, stock()).forEach(number -> tables.put(number, table.name())));
        }
        return tables;
    }

    private boolean isInSteps(Place table) {
        Pattern name = Pattern.compile(
                "(?i)\\b" + Pattern.quote(table.name().substring(table.name().lastIndexOf('.') + 1)) + "\\b");
        return IntStream.range(0, harness.instances().stages())
                .mapToObj(harness.traffic()::cycle)
                .flatMap(Cycle::outputs)
                .anyMatch(step -> name.matcher(step.name()).find());
    }

    @Override
    public int compare(List<Input> inputs) {
        samples = inputs.stream()
                .map(input -> new Sample(
                        input,
                        fields.computeIfAbsent(
                                input.number(),
                                number -> RecordFields.of(harness.input().sentRecords(number)))))
                .toList();
        Normal known = normal;
        if (known == null) {
            return harness.phase().isBroken() || count(false) > 0 ? 0 : 1;
        }
        List<Deviation> found = new ArrayList<>(known.compare(right, stock(), Rounds.SIZE));
        places.values().stream()
                .filter(place -> isAnswer(place, known))
                .forEach(topic -> found.addAll(known.answersIn(topic, stock())));
        deviations = found;
        return known.ofUndisturbed(found).isEmpty()
                ? (int) found.stream().filter(one -> !one.isFinal()).count()
                : 0;
    }

    /** Returns true for a topic that the application has written only after a kill, which gave it no error to report. */
    private boolean isAnswer(Place place, Normal known) {
        return place.kind() == Place.Kind.TOPIC
                && known.isNew(place)
                && learning.mayHaveEffects(place)
                && Names.doubtAbout(place.name()).isEmpty();
    }

    @Override
    public boolean isWrongForGood(Consumer<List<Input>> probe) {
        return confirmation.isDue();
    }

    @Override
    public void confirm() {
        confirmation.run();
    }

    @Override
    public boolean writesOutput(Step step) {
        return step.isOutput();
    }

    @Override
    public boolean expectsOutput(long number) {
        return true;
    }

    @Override
    public boolean leavesNoTrace() {
        Normal known = normal;
        if (known == null
                || harness.traffic().topics().written().keySet().stream()
                        .anyMatch(topic -> harness.traffic().topics().isRead(topic) || topic.endsWith("-changelog"))) {
            return false;
        }
        if (!harness.traffic().services().hasQueries()) {
            return true;
        }
        Set<Long> traces = places.values().stream()
                .filter(place -> place.kind() == Place.Kind.TABLE)
                .flatMap(table -> known.numbersIn(table, stock()).stream())
                .collect(Collectors.toSet());
        return !known.hasTotals()
                && reader.readsAllServices()
                && deviations.stream()
                        .allMatch(one -> one.input() != null
                                && !traces.contains(one.input().number()));
    }

    @Override
    public List<Violation> violations() {
        return violations(Observation.Background.NONE);
    }

    private List<Violation> violations(Observation.Background background) {
        Observation seen = new Observation("", List.of(), List.of(), Set.of(), false, background);
        return Stream.concat(confirmation.overwritten.stream(), deviations.stream())
                .map(one -> violation(one, seen))
                .toList();
    }

    private Violation violation(Deviation one, Observation seen) {
        List<String> lines = new ArrayList<>(one.evidence());
        if (one.damage() == Damage.DUPLICATED && one.place().kind() != Place.Kind.TOPIC) {
            lines.add("if a repeat does no harm there, allow it with .atLeastOnceIn(\"" + one.name() + "\")");
        }
        lines.add("if this data does not matter, leave it out with .ignoring(\"" + one.name() + "\")");
        Input input = one.input();
        if (input == null) {
            return new Violation(
                    one.damage(),
                    Violation.OF_A_TOTAL,
                    one.subject(),
                    one.place().topic(),
                    one.what(),
                    lines,
                    List.of());
        }
        Map<String, Long> committed = seen.background().committed();
        boolean isAhead = one.damage() == Damage.LOST
                && !committed.isEmpty()
                && committed.getOrDefault(String.valueOf(input.partition()), 0L) <= input.offset();
        // A key that is a number is shown as that number, and not as its bytes.
        String key = fields.getOrDefault(input.number(), Map.of()).getOrDefault("key", List.of()).stream()
                .findFirst()
                .orElse(input.key());
        List<String> details = ExactlyOnceChecker.violation(seen, one.damage(), input, "", "", List.of())
                .details();
        return new Violation(
                isAhead ? Damage.UNPROCESSED : one.damage(),
                input.number(),
                key,
                one.place().topic(),
                one.what(),
                lines,
                details);
    }

    @Override
    public boolean isAggregation() {
        return normal().filter(Normal::isAggregation).isPresent();
    }

    @Override
    public boolean laterRecordsCover() {
        return normal().filter(Normal::isAllOverwritten).isPresent();
    }

    @Override
    public void endLearning(long firstNumber) {}

    @Override
    public List<Violation> finish(List<Input> inputs, Observation.Background background) {
        read();
        compare(inputs);
        normal().ifPresent(known -> {
            known.report(harness.coverage(), stock());
            places.values().stream()
                    .filter(place -> known.isNew(place)
                            && !isAnswer(place, known)
                            && (place.kind() != Place.Kind.TABLE || !learning.mayHaveEffects(place)))
                    .forEach(place -> harness.coverage().notChecked(place.name(), learning.whyLeftOut(place)));
        });
        reader.report(harness.coverage());
        harness.coverage()
                .notChecked(
                        "mistakes that happen without a fault too, and the order of effects",
                        "the effects are only compared with those of input without a fault. To check content and"
                                + " order, describe the output with to(...), toSink(...) or expect(...)");
        return violations(background);
    }

    @Override
    public int count(boolean ofAborted) {
        return ofAborted
                ? 0
                : places.values().stream()
                        .mapToInt(place -> {
                            Set<Effect> earlier = new HashSet<>(Optional.ofNullable(beforeInput.get(place.name()))
                                    .map(Place::effects)
                                    .orElse(List.of()));
                            return (int) place.effects().stream()
                                    .filter(effect -> !earlier.contains(effect))
                                    .count();
                        })
                        .sum();
    }

    @Override
    public void close() {
        reader.close();
    }
}
