package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.requests.FaultKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One mistake of an application, or one thing that was not seen, with all faults that show it. Its texts have no secrets.
 *
 * @param sentence for example {@code A record to bills is lost if the send to bills fails.}
 * @param isDoubt true if it fails only a strict test
 * @param faults their short names. The first is that of the sentence, of the cure and of the timeline
 * @param code a sentence that names a line of the application; may be empty
 * @param cure may be empty
 */
record ResultEntry(
        String sentence,
        boolean isDoubt,
        List<Harm> places,
        List<String> faults,
        String code,
        String cure,
        List<Moment> timeline) {
    /**
     * What has happened to one place.
     *
     * @param text for example {@code balance is 60 instead of 30}
     * @param kinds those under which it has happened
     */
    record Harm(Target place, Guarantee guarantee, String text, List<FaultKind> kinds) {}

    Guarantee guarantee() {
        return places.stream()
                .map(Harm::guarantee)
                .max(Comparator.naturalOrder())
                .orElse(Guarantee.NOT_SEEN);
    }

    boolean shows(Target place, FaultKind kind, Guarantee guarantee) {
        return places.stream()
                .anyMatch(harm -> harm.place().equals(place)
                        && harm.guarantee() == guarantee
                        && harm.kinds().contains(kind));
    }

    /** Returns what is equal for the entries of two bursts or tests that show the same mistake. */
    Object identity() {
        Harm worst = places.get(0);
        return List.of(
                isDoubt,
                places.stream()
                        .map(harm -> List.of(harm.place(), harm.guarantee()))
                        .toList(),
                cure.isEmpty() ? worst.kinds().stream().findFirst() : cure,
                faults.isEmpty() ? worst.text() : "");
    }

    /** Joins the entries that show the same mistake, and returns the worst first. */
    static List<ResultEntry> joined(Collection<ResultEntry> entries) {
        Map<Object, ResultEntry> all = new LinkedHashMap<>();
        entries.forEach(entry -> all.merge(entry.identity(), entry, ResultEntry::with));
        return all.values().stream()
                .sorted(Comparator.comparing(ResultEntry::guarantee).reversed().thenComparing(ResultEntry::isDoubt))
                .toList();
    }

    private ResultEntry with(ResultEntry later) {
        return new ResultEntry(
                sentence,
                isDoubt,
                joinedHarm(Stream.concat(places.stream(), later.places.stream())),
                Stream.concat(faults.stream(), later.faults.stream()).distinct().toList(),
                code,
                cure,
                timeline);
    }

    /** Returns one harm for each place and result, with the first text and with all kinds. */
    static List<Harm> joinedHarm(Stream<Harm> harms) {
        Map<Object, Harm> all = new LinkedHashMap<>();
        harms.forEach(harm -> all.merge(
                List.of(harm.place(), harm.guarantee()),
                harm,
                (first, next) -> new Harm(
                        first.place(),
                        first.guarantee(),
                        first.text(),
                        Stream.concat(first.kinds().stream(), next.kinds().stream())
                                .distinct()
                                .sorted()
                                .toList())));
        return all.values().stream()
                .sorted(Comparator.comparing(Harm::guarantee).reversed().thenComparing(Harm::place))
                .toList();
    }
}
