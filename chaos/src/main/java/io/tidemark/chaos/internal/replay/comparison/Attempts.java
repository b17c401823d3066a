package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.effects.Effect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the entries that an application may write once in each attempt, because it retries a record even without a fault. A fault uses
 * up an attempt or starts them again, so another number of such entries proves no harm. But each of several equal input records still
 * needs one. Entries are copies of each other if they differ only in generated values. Immutable.
 */
public final class Attempts {
    static final Attempts NONE = new Attempts(List.of(), List.of());

    private static final int FIRST_ERROR_STATUS = 400;

    /** How many copies are certainly due, for each template that has more than that. */
    private final Map<Template, Integer> due = new HashMap<>();

    /** @param replays the runs without a fault, the first of which has given the templates */
    public Attempts(List<Template> templates, List<Outcome> replays) {
        if (!areIn(replays)) {
            return;
        }
        TemplateIndex index = new TemplateIndex(templates);
        List<List<Template>> copiesOfShapes = new ArrayList<>();
        index.shapes().forEach(any -> copiesOfShapes.add(new ArrayList<>()));
        templates.forEach(template -> index.shapesOf(template.entry())
                .forEach(shape -> copiesOfShapes.get(shape).add(template)));
        for (int shape = 0; shape < copiesOfShapes.size(); shape++) {
            List<Template> copies = copiesOfShapes.get(shape);
            int least =
                    copies.size() > 1 ? equalInputsOf(copies, replays.getFirst().input()) : 1;
            if (least < copies.size()) {
                index.shapes().get(shape).forEach(template -> due.put(templates.get(template), least));
            }
        }
    }

    /** Returns true if runs show a retry: a record that is fetched again or set aside, or a request that follows its own failure. */
    static boolean areIn(List<Outcome> replays) {
        return replays.stream()
                .anyMatch(run ->
                        run.hasSoughtBack() || !run.deadLetters().topics().isEmpty() || repeatsFailedRequest(run));
    }

    private static boolean repeatsFailedRequest(Outcome run) {
        Set<List<String>> failed = new HashSet<>();
        for (Outcome.Request request : run.requests()) {
            List<String> resource = List.of(request.service(), request.method(), request.path());
            if (failed.contains(resource)) {
                return true;
            }
            if (request.status() >= FIRST_ERROR_STATUS) {
                failed.add(resource);
            }
        }
        return false;
    }

    private static List<Template> copiesOf(Template template, List<Template> all) {
        return all.stream()
                .filter(other -> template.usesIn(other.entry()).isPresent())
                .toList();
    }

    /**
     * Returns the least number of equal input records that can have written some copies. A record has not written them if another
     * one has all words that it shares with them, and more.
     */
    private static int equalInputsOf(List<Template> copies, List<Effect> input) {
        Set<String> common = wordsOf(copies.getFirst().entry().fields());
        copies.forEach(copy -> common.retainAll(wordsOf(copy.entry().fields())));
        List<Map<String, List<String>>> contents =
                input.stream().map(Attempts::keyAndValueOf).toList();
        List<Set<String>> shared = new ArrayList<>();
        contents.forEach(content ->
                shared.add(wordsOf(content).stream().filter(common::contains).collect(Collectors.toSet())));
        return IntStream.range(0, contents.size())
                .filter(index -> shared.stream()
                        .noneMatch(other ->
                                other.size() > shared.get(index).size() && other.containsAll(shared.get(index))))
                .map(index -> Collections.frequency(contents, contents.get(index)))
                .min()
                .orElse(1);
    }

    private static Map<String, List<String>> keyAndValueOf(Effect record) {
        Map<String, List<String>> fields = new TreeMap<>(record.fields());
        fields.keySet().removeIf(path -> path.startsWith("header."));
        return fields;
    }

    private static Set<String> wordsOf(Map<String, List<String>> fields) {
        return fields.values().stream()
                .flatMap(List::stream)
                .flatMap(value -> Tokens.of(value).stream())
                .filter(word -> Character.isLetterOrDigit(word.codePointAt(0)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    public boolean isEmpty() {
        return due.isEmpty();
    }

    /** Returns true if a template has copies that may be those of further attempts. */
    boolean mayRepeat(Template template) {
        return due.containsKey(template);
    }

    /** Returns true if a run that has an entry for each of these templates may lack only further attempts of another one. */
    boolean mayExplainLackOf(Template template, List<Template> present) {
        return mayRepeat(template) && copiesOf(template, present).size() >= due.getOrDefault(template, 1);
    }
}
