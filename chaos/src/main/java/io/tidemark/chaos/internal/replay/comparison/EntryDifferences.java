package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Difference.Form;
import io.tidemark.chaos.internal.replay.comparison.Template.Use;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says in words how the entries of a run differ from the templates. */
public final class EntryDifferences {
    /** With more pairs of a missing and a surplus entry, only the next few surplus ones are candidates for each. */
    private static final long MOST_PAIRS = 250_000;

    private static final int NEXT_FEW = 16;
    private static final int MAX_DIFFERING_FIELDS = 3;

    private final List<Template> templates;
    private final TemplateIndex byEntry;
    private final List<Entry> entries;
    private final TemplateMatching matching;
    private final SameTimes times;
    private final Attempts attempts;
    private final Map<Target, String> doubts = new TreeMap<>();
    private final List<Difference> found = new ArrayList<>();
    private final Map<Target, Set<String>> changedPaths = new TreeMap<>();
    private final Map<Entry, Optional<Entry>> originals = new IdentityHashMap<>();
    private final Map<Integer, List<Integer>> positions = new HashMap<>();
    private final Set<Integer> paired;

    /** The indexes of the entries that may be the same, by {@link SameTimes#keyOf their key}; empty until it is needed. */
    private final Map<Object, List<Integer>> alike = new HashMap<>();

    private int mostCandidates = Integer.MAX_VALUE;
    private DeadLetteredEntries deadLettered = DeadLetteredEntries.NONE;

    /** True if leaving a record out changes entries that others write too, such as a row with the id of the last order. */
    private boolean hasSharedEntries;

    public EntryDifferences(List<Template> templates, List<Entry> entries) {
        this(templates, entries, Attempts.NONE);
    }

    public EntryDifferences(List<Template> templates, List<Entry> entries, Attempts attempts) {
        this.attempts = attempts;
        this.templates = templates;
        this.entries = entries;
        this.byEntry = new TemplateIndex(templates);
        this.matching = new TemplateMatching(byEntry, entries);
        this.paired = matching.pairedEntries();
        this.times = new SameTimes(templates, entries);
    }

    /** Lets dead letters explain what an undisturbed run without their input records lacks too. */
    public void explainDeadLettersBy(EntryDifferences ofOtherInput) {
        List<Template> explained = ofOtherInput.lacking();
        deadLettered = new DeadLetteredEntries(lacking(), explained);
        hasSharedEntries = ofOtherInput.entries.size() > templates.size() - explained.size();
    }

    /** Returns the fields of a place in which {@link #inContent} has found another value. */
    public Set<String> changedPathsOf(Target target) {
        return changedPaths.getOrDefault(target, Set.of());
    }

    /** Returns what {@link #inContent} and {@link #inOrder} have left out, because another number of attempts may explain it. */
    public Map<Target, String> doubts() {
        return doubts;
    }

    private List<Template> lacking() {
        return templatesThatArePaired(false);
    }

    private List<Template> templatesThatArePaired(boolean isPaired) {
        return IntStream.range(0, templates.size())
                .filter(index -> isPaired == (matching.entryOf(index) != TemplateMatching.NONE))
                .mapToObj(templates::get)
                .toList();
    }

    /** Returns what is missing, repeated, changed or unexpected. */
    public List<Difference> inContent() {
        found.clear();
        List<Entry> others = new ArrayList<>();
        for (int index = 0; index < entries.size(); index++) {
            Entry entry = entries.get(index);
            if (paired.contains(index)) {
                continue;
            }
            if (sameAs(entry).anyMatch(paired::contains)) {
                add(entry, Guarantee.AT_LEAST_ONCE, Form.REPEATED, "an equal " + nounOf(entry) + " is repeated");
            } else {
                others.add(entry);
            }
        }
        Map<Template, List<Use>> disagreeing = new LinkedHashMap<>();
        Map<Template, List<Use>> changed = new LinkedHashMap<>();
        List<Template> lacking = new ArrayList<>(lacking());
        if ((long) lacking.size() * others.size() > MOST_PAIRS) {
            mostCandidates = NEXT_FEW;
        } else {
            // A template that is really missing must not take the changed entry of another.
            Map<Template, Integer> distances = new IdentityHashMap<>();
            lacking.forEach(template -> distances.put(
                    template,
                    nearestTo(template, others)
                            .map(other -> differingPaths(template, other).size())
                            .orElse(0)));
            lacking.sort(Comparator.comparing(template -> distances.getOrDefault(template, 0)));
        }
        lacking.forEach(template -> addMissing(template, others, disagreeing, changed));
        disagreeing.forEach((template, uses) -> addDisagreement(template, uses, others));
        changed.forEach((template, uses) -> uses.forEach(use -> addDissenters(template, use, others)));
        others.forEach(this::addSurplus);
        return List.copyOf(found);
    }

    /**
     * @param others the entries without a template; the one that stands for this template is removed
     * @param disagreeing gets the template if that entry differs only in generated values
     * @param changed gets it if that entry differs in anything else
     */
    private void addMissing(
            Template template,
            List<Entry> others,
            Map<Template, List<Use>> disagreeing,
            Map<Template, List<Use>> changed) {
        Entry expected = template.entry();
        Optional<Entry> nearest = nearestTo(template, others);
        if (nearest.isEmpty()
                && attempts.mayRepeat(template)
                && attempts.mayExplainLackOf(template, templatesThatArePaired(true))) {
            addDoubt(expected, "is written less often");
            return;
        }
        if (nearest.isEmpty()) {
            add(
                    template,
                    Guarantee.LOST,
                    Form.MISSING,
                    "the " + nounOf(expected) + " " + expected.shown()
                            // The row may be there with its old values.
                            + (expected.target().kind() == Target.Kind.TABLE ? " is not written" : " is missing"));
            return;
        }
        Entry actual = nearest.get();
        others.remove(actual);
        List<Use> uses = new ArrayList<>();
        List<String> paths = differingPaths(template, actual, uses);
        if (!paths.isEmpty()) {
            changed.put(template, uses);
            changedPaths
                    .computeIfAbsent(expected.target(), first -> new TreeSet<>())
                    .addAll(paths);
            add(template, Guarantee.CHANGED, Form.OTHER_VALUE, otherValue(paths.getFirst(), actual, expected));
        } else if (matching.isCertain()) {
            disagreeing.put(template, uses);
        } else {
            add(
                    template,
                    Guarantee.NOT_SEEN,
                    Form.OTHER_VALUE,
                    "too much of it differs only in generated values. Let the test send fewer records, or records that differ");
        }
    }

    /** A place that has a further entry with the same value is blamed for that entry, and agrees with this one. */
    private void addDisagreement(Template template, List<Use> uses, List<Entry> surplus) {
        Optional<String> text = uses.stream()
                .flatMap(use -> matching.dissentersOf(use).keySet().stream()
                        .map(index -> templates.get(index).entry().target())
                        .filter(owner -> owner.equals(template.entry().target())
                                // A small number may be in any field by chance.
                                || use.symbols().stream().anyMatch(Template.Symbol::isCounted)
                                || !hasWord(surplus, owner, use))
                        .map(owner -> use.path() + " is not the generated value that is in " + owner))
                .findFirst();
        if (text.isPresent()
                || uses.stream().allMatch(use -> matching.dissentersOf(use).isEmpty())) {
            String why = text.orElse("generated values are equal that differ without a fault, or the reverse");
            if (text.isPresent() && !hasSharedEntries) {
                // A dead letter explains that an order lacks its bill, but not that its bill has a wrong id.
                add(template.entry(), Guarantee.CHANGED, Form.OTHER_VALUE, why);
            } else {
                add(template, Guarantee.CHANGED, Form.OTHER_VALUE, why);
            }
        }
    }

    /** Blames the later places that have another id than a changed entry, unless an earlier place agrees with them. */
    private void addDissenters(Template changed, Use use, List<Entry> surplus) {
        Target owner = changed.entry().target();
        Map<Integer, Use> dissenters = matching.dissentersOf(use);
        if (use.symbols().size() == 1
                && !use.symbols().getFirst().isTime()
                && dissenters.keySet().stream().allMatch(index -> index > templates.indexOf(changed))) {
            dissenters.forEach((index, other) -> {
                if (other.symbols().size() == 1 && !hasWord(surplus, owner, other)) {
                    add(
                            templates.get(index),
                            Guarantee.CHANGED,
                            Form.OTHER_VALUE,
                            other.path() + " is not the generated value that is in " + owner);
                }
            });
        }
    }

    private static boolean hasWord(List<Entry> some, Target place, Use use) {
        return some.stream()
                .filter(entry -> entry.target().equals(place))
                .flatMap(entry -> entry.fields().values().stream())
                .flatMap(List::stream)
                .anyMatch(value -> value.contains(use.value()));
    }

    /** Returns the entry that stands for a template without one. A repeat of another entry with new ids does not. */
    private Optional<Entry> nearestTo(Template template, List<Entry> others) {
        return others.stream()
                .filter(other -> other.target().equals(template.entry().target()))
                .filter(other ->
                        originalOf(other).isEmpty() || template.usesIn(other).isPresent())
                .limit(mostCandidates)
                .min(Comparator.comparingInt(
                        other -> differingPaths(template, other).size()));
    }

    /** Returns a paired entry from which this one differs only in generated values. */
    private Optional<Entry> originalOf(Entry entry) {
        return originals.computeIfAbsent(
                entry,
                first -> byEntry.shapesOf(entry).stream()
                        .flatMap(shape -> byEntry.shapes().get(shape).stream()
                                .filter(template -> matching.entryOf(template) != TemplateMatching.NONE)
                                .limit(1))
                        .min(Comparator.naturalOrder())
                        .map(template -> entries.get(matching.entryOf(template))));
    }

    /** Returns the indexes of the entries that differ from this one at most in the way in which they write their times. */
    private Stream<Integer> sameAs(Entry entry) {
        if (alike.isEmpty()) {
            IntStream.range(0, entries.size())
                    .forEach(one -> alike.computeIfAbsent(SameTimes.keyOf(entries.get(one)), first -> new ArrayList<>())
                            .add(one));
        }
        return alike.getOrDefault(SameTimes.keyOf(entry), List.of()).stream()
                .filter(one -> times.areSame(entry, entries.get(one)));
    }

    private static List<String> differingPaths(Template template, Entry entry) {
        return differingPaths(template, entry, new ArrayList<>());
    }

    /** @param uses gets the values that the entry has for the variables */
    private static List<String> differingPaths(Template template, Entry entry, List<Use> uses) {
        Set<String> paths = new TreeSet<>(template.entry().fields().keySet());
        paths.addAll(entry.fields().keySet());
        return paths.stream()
                .filter(path -> !template.fitsAt(path, entry, uses))
                .toList();
    }

    private void addSurplus(Entry entry) {
        Optional<Entry> original = originalOf(entry);
        if (original.isEmpty()) {
            add(
                    entry,
                    Guarantee.CHANGED,
                    Form.UNEXPECTED,
                    "there is a further " + nounOf(entry) + " " + entry.shown() + differenceFromNearest(entry));
            return;
        }
        if (!attempts.isEmpty()
                && byEntry.templatesOf(entry).map(templates::get).anyMatch(attempts::mayRepeat)) {
            addDoubt(entry, "is written more often");
            return;
        }
        List<String> paths = entry.fields().keySet().stream()
                .filter(path ->
                        !times.areSame(entry.valuesAt(path), original.get().valuesAt(path)))
                .toList();
        add(
                entry,
                Guarantee.CHANGED,
                Form.REPEATED,
                "a " + nounOf(entry) + " is repeated with another " + String.join(" and ", paths));
    }

    /** Names the few fields in which an entry differs from an expected one, which it may repeat. Its text may leave them out. */
    private String differenceFromNearest(Entry entry) {
        if ((long) templates.size() * (entries.size() - paired.size()) > MOST_PAIRS) {
            return "";
        }
        return templates.stream()
                .filter(template -> template.entry().target().equals(entry.target()))
                .min(Comparator.comparingInt(
                        template -> differingPaths(template, entry).size()))
                .map(template -> differingPaths(template, entry).stream()
                        .map(path -> otherValue(path, entry, template.entry()))
                        .toList())
                .filter(paths -> !paths.isEmpty()
                        && paths.size() <= MAX_DIFFERING_FIELDS
                        && paths.size() < entry.fields().size())
                .map(paths -> ". It equals an expected one, except that " + String.join(" and ", paths))
                .orElse("");
    }

    private static String otherValue(String path, Entry actual, Entry expected) {
        String shown = actual.shownAt(path);
        String usual = expected.shownAt(path);
        // Secrets and long values can look alike in a report.
        return path + (shown.equals(usual) ? " has another value" : " is " + shown + " instead of " + usual);
    }

    /**
     * Returns what has come out of order.
     *
     * @param orders the pairs of templates whose order counts, the earlier one first
     * @param mayOvertake true if an entry may come early, as long as it is repeated in its turn
     */
    public List<Difference> inOrder(List<List<Integer>> orders, boolean mayOvertake) {
        found.clear();
        for (List<Integer> pair : orders) {
            int earlier = matching.entryOf(pair.get(0));
            int later = matching.entryOf(pair.get(1));
            if (earlier == TemplateMatching.NONE || later == TemplateMatching.NONE) {
                continue;
            }
            Entry first = entries.get(earlier);
            Entry second = entries.get(later);
            List<Integer> ofFirst = positionsOf(earlier);
            List<Integer> ofSecond = positionsOf(later);
            if (later < earlier || (!mayOvertake && ofSecond.getFirst() < ofFirst.getFirst())) {
                if (pair.stream().map(templates::get).anyMatch(attempts::mayRepeat)) {
                    addDoubt(second, "comes in another order");
                } else {
                    add(second, Guarantee.CHANGED, Form.OTHER_ORDER, second.shown() + " comes before " + first.shown());
                }
            } else if (first.replacesState() && ofFirst.getLast() > ofSecond.getLast()) {
                add(
                        templates.get(pair.get(0)),
                        Guarantee.CHANGED,
                        Form.OTHER_VALUE,
                        first.shown() + " is repeated after " + second.shown() + ", and undoes it");
            }
        }
        return List.copyOf(found);
    }

    /** Returns the positions of an entry and of its repeats. If several templates have equal entries, a repeat is nobody's. */
    private List<Integer> positionsOf(int entry) {
        return positions.computeIfAbsent(entry, first -> {
            List<Integer> equal = sameAs(entries.get(entry)).toList();
            return equal.stream().filter(paired::contains).count() > 1 ? List.of(entry) : equal;
        });
    }

    private static String nounOf(Entry entry) {
        return entry.target().kind().noun();
    }

    private void addDoubt(Entry entry, String what) {
        doubts.putIfAbsent(
                entry.target(),
                "the " + nounOf(entry) + " " + entry.shown() + " " + what
                        + " than without a fault. The application retries even without one, so that is right if each attempt writes it,"
                        + " and wrong otherwise. For a guarantee, replay a test in which the first attempt succeeds"
                        + UnseenCauses.orIgnore(entry.target().name()));
    }

    private void add(Template template, Guarantee guarantee, Form form, String text) {
        found.add(deadLettered.applyTo(template, new Difference(template.entry().target(), guarantee, form, text)));
    }

    private void add(Entry entry, Guarantee guarantee, Form form, String text) {
        found.add(new Difference(entry.target(), guarantee, form, text));
    }
}
