package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the undisturbed runs have written, and every other run has to write too. Immutable. */
public final class Expectation {
    private final Entries entries;
    private final TimeDistances times;
    private final MessageCounts messages;
    private final List<Template> templates;
    private final Attempts attempts;
    private final Map<Target, String> unrepeatable = new TreeMap<>();

    /** The fields that have other values in the unrepeatable places. */
    private final Map<Target, Set<String>> varying = new TreeMap<>();

    /** The places that are compared without the fields that vary, and how those differ. */
    private final Map<Target, String> partlyCompared = new TreeMap<>();

    /** The pairs of templates that have had the same order in all runs. */
    private final List<List<Integer>> orders = new ArrayList<>();

    private Expectation(Outcome original, List<Outcome> replays, Entries entries) {
        this.entries = entries;
        List<List<Entry>> runs = Stream.concat(replays.stream(), Stream.of(original))
                .map(entries::of)
                .toList();
        Map<Target, Set<String>> keyColumns = new HashMap<>();
        replays.getFirst().places().forEach(place -> keyColumns.put(Target.of(place), place.generated()));
        List<Template> all = new GeneratedValues(runs, keyColumns).templates();
        for (int run = runs.size() - 1; run > 0; run--) {
            boolean isOriginal = run == replays.size();
            EntryDifferences found = new EntryDifferences(isOriginal ? withoutRequests(all) : all, runs.get(run));
            found.inContent()
                    .forEach(difference -> unrepeatable.putIfAbsent(
                            difference.target(),
                            (isOriginal
                                            ? "the test's own run differs from a replay without a fault. In the test, "
                                            : "two replays without a fault differ. In the later one, ")
                                    + difference.text()));
            unrepeatable
                    .keySet()
                    .forEach(target -> varying.computeIfAbsent(target, first -> new TreeSet<>())
                            .addAll(found.changedPathsOf(target)));
        }
        templates = all.stream()
                .filter(template -> !unrepeatable.containsKey(template.entry().target()))
                .toList();
        attempts = new Attempts(templates, replays);
        findOrders(runs);
        times = new TimeDistances(templates, replays, runs);
        messages = new MessageCounts(replays, entries.ignored());
    }

    /**
     * Compares the undisturbed runs with each other.
     *
     * @param original the test's own run, whose requests are not known
     * @param replays at least one
     * @param ignored the places, and the fields as {@code place.path}, that the test leaves out
     */
    public static Expectation of(Outcome original, List<Outcome> replays, Set<String> ignored) {
        Expectation plain = new Expectation(original, replays, new Entries(ignored, Set.of()));
        List<Outcome> runs =
                Stream.concat(replays.stream(), Stream.of(original)).toList();
        Set<Target> compacted = new TreeSet<>(plain.unrepeatable.keySet());
        compacted.removeIf(target -> !mayLeaveOutUpdates(target, runs));
        Expectation whole =
                compacted.isEmpty() ? plain : new Expectation(original, replays, new Entries(ignored, compacted));
        return whole.withoutVaryingFields(original, replays);
    }

    /** Returns the places in which the runs of {@link #of} differ. */
    public static Set<Target> differing(Outcome original, List<Outcome> replays, Set<String> ignored) {
        return of(original, replays, ignored).unrepeatable().keySet();
    }

    /** Leaves out the fields that vary, in each place whose runs are then equal. */
    private Expectation withoutVaryingFields(Outcome original, List<Outcome> replays) {
        Map<Target, Set<String>> paths = new TreeMap<>(varying);
        paths.values().removeIf(Set::isEmpty);
        while (!paths.isEmpty()) {
            Expectation rest = new Expectation(original, replays, entries.without(paths));
            if (!unrepeatable.keySet().containsAll(rest.unrepeatable.keySet())) {
                break;
            }
            if (!paths.keySet().removeAll(rest.unrepeatable.keySet())) {
                paths.keySet()
                        .forEach(target -> rest.partlyCompared.put(target, unrepeatable.getOrDefault(target, "")));
                return rest;
            }
        }
        return this;
    }

    /** A table of Kafka Streams sends only some of its updates, so the number of records in its topic depends on timing. */
    private static boolean mayLeaveOutUpdates(Target target, List<Outcome> runs) {
        List<Place> topics = runs.stream()
                .flatMap(run -> run.placesOf(target).stream())
                .filter(place -> place.kind() == Place.Kind.TOPIC)
                .toList();
        return topics.stream().map(topic -> topic.effects().size()).distinct().count() > 1
                && topics.stream()
                        .flatMap(topic -> topic.effects().stream())
                        .noneMatch(record -> record.key().isEmpty());
    }

    /** Requests come last, so the other templates keep their indexes. */
    private static List<Template> withoutRequests(List<Template> all) {
        return all.stream()
                .filter(template -> template.entry().target().kind() != Target.Kind.REQUESTS)
                .toList();
    }

    private void findOrders(List<List<Entry>> runs) {
        if (templates.stream().allMatch(template -> template.entry().sequence().isEmpty())) {
            return;
        }
        List<TemplateMatching> matchings =
                runs.stream().map(run -> new TemplateMatching(templates, run)).toList();
        for (int later = 0; later < templates.size(); later++) {
            String sequence = templates.get(later).entry().sequence();
            for (int earlier = 0; earlier < later && !sequence.isEmpty(); earlier++) {
                List<Integer> pair = List.of(earlier, later);
                if (templates.get(earlier).entry().sequence().equals(sequence)
                        && matchings.stream().allMatch(run -> run.entryOf(pair.get(0)) <= run.entryOf(pair.get(1)))) {
                    orders.add(pair);
                }
            }
        }
    }

    /** Returns how the undisturbed runs differ, for each place in which they do. */
    public Map<Target, String> unrepeatable() {
        Map<Target, String> all = new HashMap<>(unrepeatable);
        all.putAll(partlyCompared);
        return Map.copyOf(all);
    }

    /** Returns the sentences that follow the difference of an unrepeatable place. */
    String remedyFor(Target target) {
        // The line takes the place of the user's earlier one, so it also names the fields that are left out already.
        String[] fields = entries.ignored().stream()
                .filter(name -> name.startsWith(target.name() + "."))
                .sorted()
                .toArray(String[]::new);
        return partlyCompared.containsKey(target)
                ? ". The other fields and the number of " + target.kind().noun() + "s are compared"
                        + (UnseenCauses.canBePasted(fields)
                                ? UnseenCauses.orIgnore(fields)
                                : UnseenCauses.orIgnore(target.name()))
                : ". Let the test wait for all that the application writes, and let no stub or static field remember a run. If the application keeps earlier input only in memory, a restart loses that"
                        + UnseenCauses.orIgnore(target.name());
    }

    /** Returns the rules by which something in a run has counted once or not at all. */
    Set<String> reliedOn(Outcome outcome) {
        Set<String> rules = new TreeSet<>(entries.reliedOn(outcome));
        rules.addAll(times.reliedOn(outcome, entries.of(outcome)));
        return rules;
    }

    /** Returns why a place may be wrong, although that is no difference: it has a shifted time, or another number of attempts. */
    Map<Target, String> doubts(Outcome outcome, boolean isAfterKill) {
        Map<Target, String> doubts = new TreeMap<>(times.doubts(outcome, entries.of(outcome), isAfterKill));
        if (!attempts.isEmpty()) {
            EntryDifferences found = compare(outcome);
            found.inContent();
            found.inOrder(orders, false);
            doubts.putAll(found.doubts());
        }
        return doubts;
    }

    MessageCounts messages() {
        return messages;
    }

    /** Returns the places that all undisturbed runs have written alike, apart from a few fields. */
    public Set<Target> targets() {
        Set<Target> targets = new HashSet<>();
        templates.forEach(template -> targets.add(template.entry().target()));
        return targets;
    }

    /** Returns true if a place has a small number that counts as generated, because it has been the key of a new row in each run. */
    public boolean hasCountedKey(Target target) {
        return templates.stream()
                .filter(template -> template.entry().target().equals(target))
                .flatMap(Template::variables)
                .flatMap(part -> part.symbols().stream())
                .anyMatch(Template.Symbol::isCounted);
    }

    /** Returns the topics of which only the last record of each key is compared. */
    public Set<Target> compacted() {
        return entries.compacted();
    }

    /**
     * Returns how a run differs, apart from the places and the fields that vary without a fault.
     *
     * @param mayOvertake true if an entry may come early, as long as it is repeated in its turn
     * @param ofOtherInput an undisturbed run of the input records that this one has not set aside. Without it, a dead letter
     *     explains nothing
     */
    public List<Difference> differences(Outcome outcome, boolean mayOvertake, Optional<Outcome> ofOtherInput) {
        return differences(outcome, mayOvertake, false, ofOtherInput);
    }

    List<Difference> differences(
            Outcome outcome, boolean mayOvertake, boolean isAfterKill, Optional<Outcome> ofOtherInput) {
        EntryDifferences found = compare(outcome);
        ofOtherInput.map(this::compare).ifPresent(found::explainDeadLettersBy);
        List<Difference> all = new ArrayList<>(found.inContent());
        all.addAll(found.inOrder(orders, mayOvertake));
        Guarantee ofOtherTime = ofOtherInput.isPresent() ? Guarantee.DEAD_LETTER : Guarantee.CHANGED;
        all.addAll(times.differences(outcome, entries.of(outcome), ofOtherTime, isAfterKill));
        all.addAll(messages.differences(outcome, ofOtherInput));
        return all.stream()
                .map(one -> isDeadLetter(one.target(), outcome)
                                && (ofOtherInput.isPresent() || one.form() == Difference.Form.UNEXPECTED)
                        ? new Difference(one.target(), Guarantee.DEAD_LETTER, one.form(), "it gets an input record")
                        : one)
                .map(one -> one.form() == Difference.Form.UNEXPECTED && holdsRetries(one.target(), outcome)
                        ? new Difference(
                                one.target(),
                                Guarantee.AT_LEAST_ONCE,
                                Difference.Form.REPEATED,
                                "it gets a record for a further attempt")
                        : one)
                .distinct()
                .toList();
    }

    private EntryDifferences compare(Outcome outcome) {
        Set<Target> usual = targets();
        Set<Target> skipped = new HashSet<>(unrepeatable.keySet());
        // Such a topic holds records for a later attempt, whose effects are compared.
        outcome.places().stream()
                .filter(place -> place.has(Place.Trait.READ_BACK))
                .map(Target::of)
                .filter(target -> !usual.contains(target) && !isDeadLetter(target, outcome))
                .forEach(skipped::add);
        return new EntryDifferences(
                templates,
                entries.of(outcome).stream()
                        .filter(entry -> !skipped.contains(entry.target()))
                        .toList(),
                attempts);
    }

    /** A fault rightly sends a record to a retry topic that would have succeeded at once. */
    private static boolean holdsRetries(Target target, Outcome outcome) {
        return !isDeadLetter(target, outcome)
                && outcome.placesOf(target).stream()
                        .filter(place -> place.has(Place.Trait.READ_BACK))
                        .anyMatch(place -> place.paths().contains(DiagnosticHeaders.ATTEMPT));
    }

    private static boolean isDeadLetter(Target target, Outcome outcome) {
        return target.kind() == Target.Kind.TOPIC
                && outcome.deadLetters().topics().contains(target.name());
    }
}
