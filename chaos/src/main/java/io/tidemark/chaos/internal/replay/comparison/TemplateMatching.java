package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.replay.comparison.Template.Symbol;
import io.tidemark.chaos.internal.replay.comparison.Template.Use;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Pairs as many templates as possible with entries of a run, so that each variable has one value in all places. */
public final class TemplateMatching {
    static final int NONE = -1;

    /** Only many entries that differ in nothing but their variables need more. */
    private static final int MOST_STEPS = 200_000;

    private final List<Template> templates;
    private final SameTimes times;
    private final List<Entry> entries;

    /** The indexes of the entries that fit each template. The templates of one shape share one list. */
    private final List<List<Integer>> candidates;

    /** True for a template that competes with others for too few entries. */
    private final boolean[] isContested;

    private final int[] chosen;
    private final boolean[] isTaken;
    private final Map<Symbol, String> values = new HashMap<>();
    private final Set<List<String>> usedInDomains = new HashSet<>();
    private final List<Symbol> assigned = new ArrayList<>();
    private final List<Use> references = new ArrayList<>();
    private final Map<Symbol, List<Integer>> users = new HashMap<>();
    private final int leastMissing;
    private int[] best;
    private int missing = Integer.MAX_VALUE;
    private long missingIndexes;
    private int firstConflict = -1;
    private int steps;

    public TemplateMatching(List<Template> templates, List<Entry> entries) {
        this(new TemplateIndex(templates), entries);
    }

    TemplateMatching(TemplateIndex index, List<Entry> entries) {
        this.templates = index.templates();
        this.entries = entries;
        this.times = new SameTimes(templates, entries);
        List<List<Integer>> shapes = index.shapes();
        List<List<Integer>> fitting = new ArrayList<>();
        shapes.forEach(any -> fitting.add(new ArrayList<>()));
        for (int entry = 0; entry < entries.size(); entry++) {
            for (int shape : index.shapesOf(entries.get(entry))) {
                fitting.get(shape).add(entry);
            }
        }
        Map<List<Integer>, Integer> competitors = new HashMap<>();
        for (int shape = 0; shape < shapes.size(); shape++) {
            competitors.merge(fitting.get(shape), shapes.get(shape).size(), Integer::sum);
        }
        candidates = new ArrayList<>(Collections.nCopies(templates.size(), List.of()));
        isContested = new boolean[templates.size()];
        for (int shape = 0; shape < shapes.size(); shape++) {
            List<Integer> ofShape = fitting.get(shape);
            boolean hasTooFew = competitors.getOrDefault(ofShape, 0) > ofShape.size();
            for (int template : shapes.get(shape)) {
                candidates.set(template, ofShape);
                isContested[template] = hasTooFew;
            }
        }
        leastMissing = competitors.entrySet().stream()
                .mapToInt(group -> Math.max(0, group.getValue() - group.getKey().size()))
                .sum();
        chosen = new int[templates.size()];
        isTaken = new boolean[entries.size()];
        best = chosen;
        search();
    }

    private List<Use> usesAt(int template, int entry) {
        return templates.get(template).usesIn(entries.get(entry)).orElseThrow();
    }

    /** Returns the index of the entry that a template has got, or {@link #NONE}. */
    public int entryOf(int template) {
        return best[template];
    }

    Set<Integer> pairedEntries() {
        return Set.copyOf(Arrays.stream(best).boxed().toList());
    }

    /** Returns false if the search was cut off, so that a better pairing may exist. */
    boolean isCertain() {
        return steps <= MOST_STEPS + templates.size() || missing <= leastMissing;
    }

    private boolean isOver() {
        return missing <= leastMissing || (steps > MOST_STEPS + templates.size() && missing < Integer.MAX_VALUE);
    }

    /** Tries the choices depth first. It keeps its own stack, because a run may have more rows than a thread has frames. */
    private void search() {
        Deque<Choice> path = new ArrayDeque<>();
        enter(path, 0, 0, 0, Integer.MAX_VALUE);
        while (!path.isEmpty() && !isOver()) {
            Choice choice = path.getLast();
            int template = choice.template;
            if (choice.takeNextEntry()) {
                enter(path, template + 1, choice.skipped, choice.indexes, choice.conflict);
            } else {
                path.removeLast();
                if (!choice.hasFitted || isContested[template]) {
                    chosen[template] = NONE;
                    enter(
                            path,
                            template + 1,
                            choice.skipped + 1,
                            choice.indexes + template,
                            leastMissing == 0 ? Math.min(choice.conflict, template) : choice.conflict);
                }
            }
        }
    }

    /**
     * Goes on to a template, unless that cannot lead to a better pairing. Of two places that disagree, the later one is blamed.
     *
     * @param indexes the sum of those of the skipped templates
     * @param conflict the first skipped template, if the run lacks no entry
     */
    private void enter(Deque<Choice> path, int template, int skipped, long indexes, int conflict) {
        steps++;
        boolean skipsMore = skipped > missing || (skipped == missing && indexes <= missingIndexes);
        if (conflict < firstConflict || (conflict == firstConflict && skipsMore) || isOver()) {
            return;
        }
        if (template == templates.size()) {
            missing = skipped;
            missingIndexes = indexes;
            firstConflict = conflict;
            best = chosen.clone();
        } else {
            path.addLast(new Choice(template, skipped, indexes, conflict));
        }
    }

    /** The entries that one template has still to try. */
    private final class Choice {
        final int template;
        final int skipped;
        final long indexes;
        final int conflict;
        boolean hasFitted;
        private final Iterator<Integer> untried;
        private final int assignedBefore = assigned.size();
        private final int referencesBefore = references.size();
        private int taken = NONE;

        Choice(int template, int skipped, long indexes, int conflict) {
            this.template = template;
            this.skipped = skipped;
            this.indexes = indexes;
            this.conflict = conflict;
            this.untried = inOrder(template).iterator();
        }

        /** Gives back the entry that it has, and takes the next free one whose values agree. Returns false if there is none. */
        boolean takeNextEntry() {
            if (taken != NONE) {
                isTaken[taken] = false;
                taken = NONE;
                undo(assignedBefore, referencesBefore);
            }
            while (untried.hasNext()) {
                int entry = untried.next();
                if (isTaken[entry]) {
                    continue;
                }
                if (assign(usesAt(template, entry))) {
                    hasFitted = true;
                    taken = entry;
                    chosen[template] = entry;
                    isTaken[entry] = true;
                    return true;
                }
                undo(assignedBefore, referencesBefore);
            }
            return false;
        }
    }

    /** Prefers the entries behind that of the template before it in its sequence. */
    private List<Integer> inOrder(int template) {
        String sequence = templates.get(template).entry().sequence();
        for (int earlier = template - 1; earlier >= 0 && !sequence.isEmpty(); earlier--) {
            if (templates.get(earlier).entry().sequence().equals(sequence)) {
                int behind = chosen[earlier];
                List<Integer> sorted = new ArrayList<>(candidates.get(template));
                sorted.sort(Comparator.comparing(entry -> entry < behind));
                return sorted;
            }
        }
        return candidates.get(template);
    }

    private boolean assign(List<Use> uses) {
        for (Use use : uses) {
            if (use.symbols().size() > 1) {
                references.add(use);
            } else if (!assign(use.symbols().getFirst(), use.value())) {
                return false;
            }
        }
        return references.stream()
                .allMatch(use -> use.symbols().stream()
                        .anyMatch(symbol ->
                                values.getOrDefault(symbol, use.value()).equals(use.value())));
    }

    private boolean assign(Symbol symbol, String value) {
        String known = values.get(symbol);
        if (known != null) {
            return agree(symbol, known, value);
        }
        if (!symbol.isTime() && !usedInDomains.add(List.of(symbol.domain(), value))) {
            return false;
        }
        values.put(symbol, value);
        return assigned.add(symbol);
    }

    private boolean agree(Symbol symbol, String one, String other) {
        return symbol.isTime() ? times.areSame(one, other) : one.equals(other);
    }

    private void undo(int assignedBefore, int referencesBefore) {
        List<Symbol> undone = assigned.subList(assignedBefore, assigned.size());
        undone.forEach(symbol -> usedInDomains.remove(List.of(symbol.domain(), values.remove(symbol))));
        undone.clear();
        references.subList(referencesBefore, references.size()).clear();
    }

    /** Returns the paired templates that have another value for one of the variables of a use, by their indexes. */
    Map<Integer, Use> dissentersOf(Use use) {
        Map<Integer, Use> dissenters = new TreeMap<>();
        use.symbols().stream()
                .flatMap(symbol -> usersOf(symbol).stream())
                .distinct()
                .filter(template -> best[template] != NONE)
                .forEach(template -> usesAt(template, best[template]).stream()
                        .filter(other -> !Collections.disjoint(other.symbols(), use.symbols())
                                && !agree(use.symbols().getFirst(), other.value(), use.value()))
                        .forEach(other -> dissenters.putIfAbsent(template, other)));
        return dissenters;
    }

    /** Returns the indexes of the templates that have a variable. */
    private List<Integer> usersOf(Symbol symbol) {
        if (users.isEmpty()) {
            IntStream.range(0, templates.size())
                    .forEach(template -> templates
                            .get(template)
                            .variables()
                            .flatMap(part -> part.symbols().stream())
                            .forEach(one -> users.computeIfAbsent(one, first -> new ArrayList<>())
                                    .add(template)));
        }
        return users.getOrDefault(symbol, List.of());
    }
}
