package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What has differed without a fault too. No fault is blamed for it, and it never counts as normal. */
final class Exclusions {
    /** Places and sums that the test must leave out, each with its reason. */
    private final Map<String, String> incomparable = new TreeMap<>();

    private final Set<String> places = new HashSet<>();

    /** The fields and places whose differences are questions. */
    private final Set<String> doubted = new HashSet<>();

    static String disagreement(String how) {
        return "the effects vary even without a fault: " + how
                + ". The application may have a race, or depend on chance or on earlier input. Compute"
                + " each input only from its number, declare windows with closingWindows(...), describe the output with expect(...), or";
    }

    /** Returns one of each kind of deviation that most inputs of the baseline have by now. The work on them was not finished. */
    static List<Deviation> ofBaseline(List<Deviation> all, Set<Long> baseline) {
        return all.stream()
                .filter(one -> baseline.contains(one.number()) && one.damage() != Damage.DUPLICATED)
                .collect(Collectors.groupingBy(Deviation::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(same -> same.size() >= Rounds.SIZE)
                .map(same -> same.getFirst())
                .toList();
    }

    /** @param why ends so that "leave it out with" can follow */
    void add(Deviation one, String why) {
        if (one.isOfContent() || one.mayBeNoise()) {
            doubted.add(one.name());
        } else {
            incomparable.putIfAbsent(one.name(), why);
            places.add(one.place().name());
        }
    }

    Map<String, String> incomparable() {
        return Collections.unmodifiableMap(incomparable);
    }

    boolean excludes(Place place) {
        return places.contains(place.name());
    }

    List<Deviation> applyTo(List<Deviation> all) {
        return all.stream()
                .filter(one -> !excludes(one.place()))
                .map(one ->
                        doubted.contains(one.name()) && (one.isOfContent() || one.mayBeNoise()) ? asQuestion(one) : one)
                .toList();
    }

    private static Deviation asQuestion(Deviation one) {
        Doubt doubt = one.doubt() == null ? new Doubts(one.place()).ofValue(one.field(), true, true) : one.doubt();
        return one.with(new Doubt(
                doubt.difference(),
                "That happens without a fault too, for example when stock or credit runs out, or for the name of an instance."
                        + " Is it harmless?",
                true,
                true,
                doubt.narrower()));
    }
}
