package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.support.text.WrittenTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Tells the repeat of a window's result from a new result, by the time of the window that it names. Allowed repeats then neither hide
 * a loss nor add to a total.
 *
 * @param identity the fields that name the window, and those whose values recur in each round
 * @param others such as a generated id or the current time, in which a repeat must agree with its original
 */
record WindowResults(List<String> identity, List<String> others) {
    private static final Pattern TIME = Pattern.compile(WrittenTime.IN_TEXT + "|(?<!\\d)\\d{10}(?:\\d{3})?(?!\\d)");

    /** Returns nothing if the results may not repeat, or if the undisturbed ones cannot be told apart. */
    static Optional<WindowResults> learn(Place place, Baseline baseline, Allowances allowances) {
        if (!allowances.hasWindows() || !allowances.allowsRepeats(place)) {
            return Optional.empty();
        }
        List<Place> states = baseline.statesOf(place);
        List<Effect> all = added(states.get(0), place);
        List<Effect> first = added(states.get(0), states.get(1));
        List<Effect> later = added(states.get(1), place);
        List<String> others = new ArrayList<>(place.paths());
        others.removeIf(
                path -> allowances.ignores(place, path) || place.generated().contains(path));
        List<String> windows = others.stream()
                .filter(path ->
                        namesWindows(valuesAt(path, all), baseline.samples().size() / Rounds.SIZE))
                .toList();
        List<String> identity = others.stream()
                .filter(path -> windows.contains(path)
                        || (!Doubts.isBookkeeping(path)
                                && valuesAt(path, all).stream().noneMatch(baseline.times()::isTime)
                                && !Collections.disjoint(valuesAt(path, first), valuesAt(path, later))))
                .toList();
        others.removeAll(identity);
        return Optional.of(new WindowResults(identity, others))
                .filter(results -> !windows.isEmpty()
                        && all.stream().map(results::identityOf).distinct().count() == all.size());
    }

    private static List<Effect> added(Place before, Place now) {
        Set<Effect> earlier = Set.copyOf(before.effects());
        return now.effects().stream()
                .filter(effect -> !earlier.contains(effect))
                .toList();
    }

    private static List<String> valuesAt(String path, List<Effect> effects) {
        return effects.stream()
                .flatMap(effect -> effect.valuesAt(path).stream())
                .toList();
    }

    /** Event time moves by exactly one step for each round. The clock does not, because two rounds are sent together. */
    private static boolean namesWindows(List<String> values, int rounds) {
        long[] times = values.stream()
                .flatMapToLong(WindowResults::firstTimeIn)
                .distinct()
                .sorted()
                .toArray();
        int perRound = times.length / rounds;
        return perRound > 0
                && times.length % rounds == 0
                && IntStream.range(perRound, times.length)
                        .allMatch(i -> times[i] - times[i - perRound] == times[perRound] - times[0])
                && times[perRound] - times[0] >= 1_000;
    }

    /** Returns milliseconds since 1970. */
    private static LongStream firstTimeIn(String value) {
        return TIME.matcher(value)
                .results()
                .flatMap(time -> WrittenTime.instantsOf(time.group()).stream())
                .limit(1)
                .mapToLong(Instant::toEpochMilli);
    }

    private List<List<String>> identityOf(Effect effect) {
        return identity.stream().map(effect::valuesAt).toList();
    }

    /** Keeps the last copy of each result, so that the last record of a key stays the last. */
    Place withoutRepeats(Place place) {
        Map<List<List<String>>, Effect> last = new LinkedHashMap<>();
        for (Effect effect : place.effects()) {
            last.remove(identityOf(effect));
            last.put(identityOf(effect), effect);
        }
        return place.with(List.copyOf(last.values()));
    }

    /** Returns one deviation for each field in which a new repeat differs from its original. */
    List<Deviation> compareRepeats(Place before, Place now, Times times) {
        Map<List<List<String>>, Effect> originals = new HashMap<>();
        now.effects().forEach(effect -> originals.putIfAbsent(identityOf(effect), effect));
        Map<String, Deviation> found = new TreeMap<>();
        for (Effect effect : added(before, now)) {
            Effect original = originals.getOrDefault(identityOf(effect), effect);
            others.stream()
                    .filter(path -> !Effect.areSame(effect.valuesAt(path), original.valuesAt(path), times))
                    .forEach(path -> found.putIfAbsent(
                            path,
                            new Deviation(
                                    Damage.UNEXPECTED,
                                    now,
                                    null,
                                    path,
                                    now.name(),
                                    "got the result of a window again, with another " + path,
                                    List.of(original.where(), effect.where()),
                                    false,
                                    true,
                                    new Doubts(now).ofUnequalRepeat(path, false))));
        }
        return List.copyOf(found.values());
    }
}
