package io.tidemark.chaos.sequences;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A sequence with the facts after each of its steps. Its text has each step, and indented below it the facts that have changed.
 */
record Trace(List<Step> steps, List<SortedMap<String, String>> states) {
    /** The end of the name of a fact that holds the answers to one step. */
    static final String ANSWER = " answer";

    /** Stands in a fact of Kafka for a number that depends on chance, or on how many heartbeats were sent. */
    static final String ANY_NUMBER = "*";

    private static final String NONE = "-";
    private static final Pattern REPLICAS = Pattern.compile("\\[(.+)] isr \\[.+] elr \\[(.+)]");

    /**
     * The first fact of a topic that differs between two traces.
     *
     * @param index the position of the step in the sequence
     */
    record Difference(int index, String fact, String expected, String actual) {
        int topic() {
            return Stage.number(fact);
        }

        /** Returns true for the listed departure: only brokers without a replica are in the ELR, and Kafka has emptied it. */
        boolean isListed() {
            Matcher ours = REPLICAS.matcher(actual);
            return ours.matches()
                    && expected.equals(actual.substring(0, ours.start(2)) + "]")
                    && Collections.disjoint(
                            List.of(ours.group(1).split(", ")),
                            List.of(ours.group(2).split(", ")));
        }

        @Override
        public String toString() {
            return "after step " + (index + 1) + ", " + fact + " is [" + actual + "], and on Kafka [" + expected + "]";
        }
    }

    /** Returns the first difference of each topic, the earliest first. */
    List<Difference> differencesOf(Trace actual) {
        List<Difference> differences = new ArrayList<>();
        Set<Integer> topics = new HashSet<>();
        for (int index = 0; index < Math.min(states.size(), actual.states.size()); index++) {
            for (String fact : differing(states.get(index), actual.states.get(index))) {
                if (topics.add(Stage.number(fact))) {
                    differences.add(new Difference(
                            index,
                            fact,
                            states.get(index).getOrDefault(fact, NONE),
                            actual.states.get(index).getOrDefault(fact, NONE)));
                }
            }
        }
        return differences;
    }

    /** Returns the differences that {@code departures.md} does not list. */
    List<Difference> unlistedDifferencesOf(Trace actual) {
        return differencesOf(actual).stream()
                .filter(difference -> !difference.isListed())
                .toList();
    }

    /** Returns the names of the facts that are not as expected. */
    static List<String> differing(Map<String, String> expected, Map<String, String> actual) {
        return changed(expected, actual).stream()
                .filter(fact -> !actual.getOrDefault(fact, NONE)
                        .matches(
                                Pattern.quote(expected.getOrDefault(fact, NONE)).replace(ANY_NUMBER, "\\E\\d+\\Q")))
                .toList();
    }

    private static List<String> changed(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .sorted()
                .filter(fact -> !Objects.equals(one.get(fact), other.get(fact)))
                .toList();
    }

    boolean isOfCoordinators() {
        return steps.stream().anyMatch(step -> step.kind().isOfCoordinators());
    }

    static Trace parse(String text) {
        List<Step> steps = new ArrayList<>();
        List<SortedMap<String, String>> states = new ArrayList<>();
        SortedMap<String, String> facts = new TreeMap<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(" ")) {
                String[] parts = line.strip().split(": ", 2);
                facts.compute(parts[0], (fact, before) -> parts[1].equals(NONE) ? null : parts[1]);
            } else {
                steps.add(Step.parse(line));
                facts = lasting(facts);
                states.add(facts);
            }
        }
        return new Trace(steps, states);
    }

    String text() {
        StringBuilder text = new StringBuilder();
        SortedMap<String, String> before = new TreeMap<>();
        for (int index = 0; index < steps.size(); index++) {
            SortedMap<String, String> facts = states.get(index);
            text.append(steps.get(index)).append('\n');
            changed(before, facts)
                    .forEach(fact -> text.append(" " + fact + ": " + facts.getOrDefault(fact, NONE) + "\n"));
            before = lasting(facts);
        }
        return text.toString();
    }

    /** Returns the facts without the answers, which belong to one step. */
    private static SortedMap<String, String> lasting(SortedMap<String, String> facts) {
        SortedMap<String, String> lasting = new TreeMap<>(facts);
        lasting.keySet().removeIf(fact -> fact.endsWith(ANSWER));
        return lasting;
    }
}
