package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.support.text.Uuids;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the input of an effect: by its number, or by another value that only this input has, such as a UUID. */
final class Ids {
    /** So many inputs must be found at a path, so that it is no chance. */
    static final int LEAST_HITS = 3;

    private static final int SHORTEST_ID = 8;
    private static final Pattern ESCAPE = Pattern.compile("\\\\x\\p{XDigit}{2}");
    private static final Pattern UUID = Pattern.compile(Uuids.FORM);

    private static final Pattern WORD = Pattern.compile("[\\w-]{" + SHORTEST_ID + ",}");

    private static final int SHORTEST_NUMBER = 6;
    private static final int MOST_REMEMBERED = 20_000;

    private final List<String> paths;
    private final Map<String, Long> numbers = new HashMap<>();
    private final Map<Effect, Found> found = new IdentityHashMap<>();
    /** The parts of each value that may be ids. Each look at the application goes through all values. */
    private final Map<String, List<String>> candidates = new HashMap<>();

    private int known;

    /** @param isFinal true if no later input can change it */
    private record Found(List<String> links, Set<Long> numbers, boolean isFinal) {}

    /** @param undisturbed shows at which paths each input has a value of its own */
    Ids(List<Sample> undisturbed, Times times) {
        this.paths = undisturbed.stream()
                .flatMap(sample -> sample.fields().keySet().stream())
                .distinct()
                .filter(path -> undisturbed.stream()
                                .map(sample -> sample.fields().getOrDefault(path, List.of()))
                                .filter(values -> values.size() == 1
                                        && values.getFirst().length() >= SHORTEST_ID
                                        && !times.isTime(values.getFirst()))
                                .distinct()
                                .count()
                        == undisturbed.size())
                .filter(path -> Names.isId(path)
                        || undisturbed.stream().noneMatch(sample -> Gauge.isNumber(first(sample, path))))
                .toList();
    }

    private static String first(Sample sample, String path) {
        return sample.fields().getOrDefault(path, List.of()).stream()
                .findFirst()
                .orElse("");
    }

    /** Takes note of the inputs that are new. */
    void add(List<Sample> all) {
        if (all.size() > known) {
            // An effect can be read before its input is known.
            found.values().removeIf(one -> !one.isFinal());
        }
        for (Sample sample : all.subList(Math.min(known, all.size()), all.size())) {
            numbers.put(Long.toString(sample.number()), sample.number());
            paths.stream()
                    .map(path -> first(sample, path))
                    .filter(id -> id.length() >= SHORTEST_ID)
                    .forEach(id -> numbers.putIfAbsent(id, sample.number()));
        }
        known = Math.max(known, all.size());
    }

    private List<String> candidatesIn(String value) {
        if (value.length() < SHORTEST_NUMBER) {
            return List.of(value);
        }
        if (candidates.size() >= MOST_REMEMBERED) {
            candidates.clear();
        }
        return candidates.computeIfAbsent(value, Ids::split);
    }

    private static List<String> split(String value) {
        String text = ESCAPE.matcher(value).replaceAll(" ");
        return Stream.of(
                        Stream.of(value),
                        UUID.matcher(text).results().map(MatchResult::group),
                        WORD.matcher(text).results().map(MatchResult::group),
                        Rounds.numbersIn(text).stream().map(String::valueOf))
                .flatMap(pieces -> pieces)
                .distinct()
                .toList();
    }

    private Set<Long> numbersAt(Effect effect, String path) {
        Set<Long> named = new HashSet<>();
        for (String value : effect.valuesAt(path)) {
            for (String id : candidatesIn(value)) {
                Long number = numbers.get(id);
                if (number != null) {
                    named.add(number);
                }
            }
        }
        return named;
    }

    /** Returns the inputs that an effect names at the first of these paths that has any. */
    Set<Long> numbersIn(Effect effect, List<String> links) {
        Found last = found.get(effect);
        if (last == null || !last.links().equals(links)) {
            List<String> likeliest = links.isEmpty() ? List.of() : effect.valuesAt(links.getFirst());
            last = new Found(
                    links,
                    links.stream()
                            .map(path -> numbersAt(effect, path))
                            .filter(some -> !some.isEmpty())
                            .findFirst()
                            .orElse(Set.of()),
                    !likeliest.isEmpty()
                            && likeliest.stream()
                                    .allMatch(value -> numbers.keySet().containsAll(candidatesIn(value))));
            found.put(effect, last);
        }
        return last.numbers();
    }

    Set<Long> numbersIn(Effect effect) {
        return numbersIn(effect, List.copyOf(effect.fields().keySet()));
    }

    /** Returns the paths at which effects name several of these inputs, the likeliest id first. */
    List<String> links(List<Effect> effects, Set<Long> inputs) {
        Map<String, Set<Long>> hits = new TreeMap<>();
        for (Effect effect : effects) {
            effect.fields()
                    .keySet()
                    .forEach(path -> numbersAt(effect, path).stream()
                            .filter(inputs::contains)
                            .forEach(hits.computeIfAbsent(path, first -> new HashSet<>())::add));
        }
        return hits.entrySet().stream()
                .filter(path -> path.getValue().size() >= LEAST_HITS)
                .sorted(Comparator.<Map.Entry<String, Set<Long>>>comparingInt(
                                path -> -path.getValue().size())
                        .thenComparing(path -> !Names.isId(path.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns values without the ids of their input, so that they are equal for its twins. */
    List<String> masked(List<String> values, long number) {
        return values.stream().map(value -> masked(value, number)).toList();
    }

    private String masked(String value, long number) {
        String digits = Long.toString(number);
        String text = value;
        for (String id : candidatesIn(value)) {
            if (!id.contains(digits) && Objects.equals(numbers.get(id), number)) {
                text = text.replace(id, "<id>");
            }
        }
        return text.contains("0" + digits) ? text.replaceAll("0*" + digits, "<n>") : text.replace(digits, "<n>");
    }
}
