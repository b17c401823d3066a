package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Template.Part;
import io.tidemark.chaos.internal.replay.comparison.Template.Symbol;
import io.tidemark.chaos.internal.replay.comparison.Template.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds the ids and times that differ between undisturbed runs, and makes templates of the first run.
 *
 * <p>A small number is an id only in the key of a new row, and wherever that key is written in each run. Two tables may count
 * alike by chance, so each has its own variables. A serial number such as {@code INV-000001} is an id if it rises from run to run.
 */
public final class GeneratedValues {
    private static final int WHOLE = -1;

    private final List<List<Entry>> runs;
    private final Map<Target, Set<String>> keyColumns;
    private final RandomCodes codes;

    /** The words that each slot has in each run, without those that it has in all of them. Has no slot that is always equal. */
    private final Map<Slot, List<Set<String>>> varying = new LinkedHashMap<>();

    private final Map<String, Integer> timesInTables = new HashMap<>();
    private final Map<Slot, Traits> traits = new HashMap<>();
    private int times;

    /** @param index that of a word in the values of a field, or {@link #WHOLE} */
    private record Slot(Target target, String path, int index) {}

    /**
     * What all words of a slot have in common.
     *
     * @param keys the counted keys whose values it has
     */
    private record Traits(
            boolean isTime, boolean hasMicroseconds, boolean isNew, boolean isRising, boolean hasId, List<Slot> keys) {}

    /** @param runs the replays, and then the test's own run. A place counts only in those that have entries in it */
    public GeneratedValues(List<List<Entry>> runs, Map<Target, Set<String>> keyColumns) {
        this.runs = runs;
        this.keyColumns = keyColumns;
        this.codes = new RandomCodes(runs);
        for (int run = 0; run < runs.size(); run++) {
            for (Entry entry : runs.get(run)) {
                collect(run, entry);
            }
        }
        varying.values().forEach(GeneratedValues::removeCommon);
        varying.values().removeIf(byRun -> byRun.getFirst().isEmpty());
    }

    private void collect(int run, Entry entry) {
        entry.fields()
                .forEach((path, values) -> values.forEach(value -> {
                    wordsAt(new Slot(entry.target(), path, WHOLE), run).add(value);
                    List<String> tokens = codes.wordsOf(entry.target(), path, value);
                    for (int index = 0; index < tokens.size(); index++) {
                        wordsAt(new Slot(entry.target(), path, index), run).add(tokens.get(index));
                        if (run == 0 && entry.target().kind() == Target.Kind.TABLE) {
                            timesInTables.merge(Tokens.withoutLastZeros(tokens.get(index)), 1, Integer::sum);
                        }
                    }
                }));
    }

    private Set<String> wordsAt(Slot slot, int run) {
        return varying.computeIfAbsent(
                        slot,
                        first -> runs.stream()
                                .<Set<String>>map(any -> new HashSet<>())
                                .toList())
                .get(run);
    }

    /** Runs that follow each other closely may share a time, although it is generated. */
    private static void removeCommon(List<Set<String>> byRun) {
        Set<String> common = new HashSet<>(byRun.getFirst());
        byRun.stream().filter(words -> !words.isEmpty()).forEach(common::retainAll);
        boolean differs = byRun.stream().anyMatch(words -> !common.containsAll(words));
        if (!differs || !byRun.stream().flatMap(Set::stream).allMatch(Tokens::isTime)) {
            byRun.forEach(words -> words.removeAll(common));
        }
    }

    public List<Template> templates() {
        return runs.getFirst().stream().map(this::templateOf).toList();
    }

    private Template templateOf(Entry entry) {
        Map<String, List<Value>> open = new TreeMap<>();
        entry.fields().forEach((path, values) -> {
            if (varying.containsKey(new Slot(entry.target(), path, WHOLE))) {
                open.put(
                        path,
                        values.stream()
                                .map(value -> valueOf(entry.target(), path, value))
                                .toList());
            }
        });
        return new Template(entry, open);
    }

    private Value valueOf(Target target, String path, String value) {
        List<String> words = codes.wordsOf(target, path, value);
        List<Part> parts = new ArrayList<>();
        for (int index = 0; index < words.size(); index++) {
            Slot slot = new Slot(target, path, index);
            String word = words.get(index);
            List<Symbol> symbols = varies(slot, word) ? symbolsOf(slot, word) : List.of();
            if (symbols.isEmpty() && varies(slot, word) && traitsOf(slot).isRising()) {
                symbols = Tokens.seriesOf(String.join("", words.subList(0, index)), word)
                        .map(series -> new Symbol(series, word))
                        .stream()
                        .toList();
            }
            parts.add(new Part(word, symbols, codes.contains(word)));
        }
        return new Value(parts);
    }

    private boolean varies(Slot slot, String word) {
        return varying.containsKey(slot) && byRun(slot).getFirst().contains(word);
    }

    private List<Set<String>> byRun(Slot slot) {
        return varying.getOrDefault(slot, List.of());
    }

    private List<String> wordsOf(Slot slot) {
        return byRun(slot).stream().flatMap(Set::stream).toList();
    }

    private boolean isNewInEachRun(Slot slot) {
        List<String> words = wordsOf(slot);
        return Set.copyOf(words).size() == words.size()
                && words.size() > byRun(slot).getFirst().size();
    }

    /** Returns none if the word is neither an id nor a time. */
    private List<Symbol> symbolsOf(Slot slot, String word) {
        if (codes.contains(word)) {
            return List.of(new Symbol(Symbol.ID, word));
        }
        Traits all = traitsOf(slot);
        if (all.isTime()) {
            // The rows of one transaction can have the same time, and need not be in one transaction after a fault.
            String time = Tokens.withoutLastZeros(word);
            boolean isShared = all.hasMicroseconds()
                    && Tokens.hasDigitsBelowMilliseconds(word)
                    && timesInTables.getOrDefault(time, 0) <= 1;
            return List.of(new Symbol("", isShared ? time : "#" + ++times));
        }
        if (!all.isNew()) {
            return List.of();
        }
        return all.keys().isEmpty() && all.hasId()
                ? List.of(new Symbol(Symbol.ID, word))
                : all.keys().stream()
                        .map(key -> new Symbol(key.toString(), word))
                        .toList();
    }

    private Traits traitsOf(Slot slot) {
        return traits.computeIfAbsent(slot, first -> {
            List<String> words = wordsOf(slot);
            boolean isTime = words.stream().allMatch(Tokens::isTime) && !isAmount(slot);
            return new Traits(
                    isTime,
                    isTime && words.stream().anyMatch(Tokens::hasMicroseconds),
                    isNewInEachRun(slot),
                    isRising(slot),
                    words.stream().anyMatch(Tokens::isId),
                    isCountedKey(slot)
                            ? List.of(slot)
                            : varying.keySet().stream()
                                    .filter(key -> isCountedKey(key) && isCopyOf(slot, key))
                                    .toList());
        });
    }

    private boolean isRising(Slot slot) {
        if (!isNewInEachRun(slot) || !wordsOf(slot).stream().allMatch(Tokens::isNumber)) {
            return false;
        }
        return !isAmount(slot);
    }

    /** A large amount looks like a time since 1970, but is no greater in the last run than in the first. */
    private boolean isAmount(Slot slot) {
        if (!wordsOf(slot).stream().allMatch(Tokens::isNumber)) {
            return false;
        }
        List<Set<String>> inTurn = new ArrayList<>(byRun(slot));
        Collections.rotate(inTurn, 1);
        inTurn.removeIf(Set::isEmpty);
        return greatestOf(inTurn.getLast()).compareTo(greatestOf(inTurn.getFirst())) <= 0;
    }

    private static BigInteger greatestOf(Set<String> numbers) {
        return numbers.stream().map(BigInteger::new).max(BigInteger::compareTo).orElseThrow();
    }

    private boolean isCountedKey(Slot slot) {
        return slot.index() != WHOLE
                && keyColumns.getOrDefault(slot.target(), Set.of()).contains(slot.path())
                && wordsOf(slot).stream().allMatch(Tokens::isNumber);
    }

    private boolean isCopyOf(Slot slot, Slot key) {
        return IntStream.range(0, runs.size())
                .allMatch(run -> byRun(key).get(run).containsAll(byRun(slot).get(run)));
    }
}
