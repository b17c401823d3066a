package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Template.Use;
import io.tidemark.internal.support.text.WrittenTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Compares how far each generated time is from its run. A subscription that ends 30 days after a run without a fault must not end 60
 * days after a trial. But a correct application moves the time of its next attempt, or the end of a lease, after a fault. So only a
 * long period that has become another one is harm, and a short one that has doubled although nothing has failed. Immutable. All numbers are seconds.
 */
public final class TimeDistances {
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;
    private static final long DAY = 86_400;

    /** Covers rounding, and the clock of a database that drifts. */
    private static final long SLACK = 10;

    /** A shorter period that doubles is as likely a back-off. */
    private static final long SHORTEST_PERIOD = 10 * MINUTE;

    /** No time zone is further from UTC. */
    private static final long FURTHEST_ZONE = 15 * HOUR;

    private final TemplateIndex templates;
    private final List<Outcome> replays;
    private final Outcome first;

    /** The fields whose distance varies without a fault, as with a random delay or a clock of the test. */
    private final Set<Field> unsteady = new HashSet<>();

    /** Later constants are worse. */
    private enum Shift {
        /** The time is the present without a fault, and is another one in the trial. */
        POSTPONED,
        DOUBTFUL,
        /** A period of minutes or hours has doubled, as a repeat doubles it, and a back-off too. */
        DOUBLED,
        HARMFUL
    }

    private record Field(Target target, String path) {
        String name() {
            return target.name() + "." + path;
        }
    }

    private record Moved(Field field, Shift shift, String text) {}

    /** The clock may have been read at any moment of a run, so a distance is only known within an error. */
    private record Distance(long middle, long error) {
        static Distance of(long time, Outcome run) {
            long half = Duration.between(run.start(), run.end()).toSeconds() / 2;
            return new Distance(time - run.start().getEpochSecond() - half, half + SLACK);
        }

        boolean isAbout(Distance other, long times) {
            return Math.abs(middle - times * other.middle) <= error + times * other.error;
        }

        long size() {
            return Math.abs(middle);
        }

        /** Two distances of one sentence get the same unit. */
        String textBeside(Distance other) {
            long smaller = Math.min(size(), other.size());
            long unit = smaller > 2 * DAY ? DAY : smaller > 3 * HOUR ? HOUR : smaller > 3 * MINUTE ? MINUTE : 1;
            return Math.round((double) size() / unit) + " "
                    + Map.of(DAY, "days", HOUR, "hours", MINUTE, "minutes", 1L, "seconds")
                            .get(unit) + (middle < 0 ? " before" : " after");
        }
    }

    /** @param templates those of the first of the replays without a fault */
    public TimeDistances(List<Template> templates, List<Outcome> replays, List<List<Entry>> entries) {
        Set<Target> withTimes = templates.stream()
                .filter(TimeDistances::hasGeneratedTime)
                .map(template -> template.entry().target())
                .collect(Collectors.toSet());
        this.templates = new TemplateIndex(templates.stream()
                .filter(template -> !template.open().isEmpty()
                        && withTimes.contains(template.entry().target()))
                .toList());
        this.replays = List.copyOf(replays);
        this.first = replays.getFirst();
        for (int run = 1; run < replays.size(); run++) {
            movedIn(replays.get(run), entries.get(run)).forEach(moved -> unsteady.add(moved.field()));
        }
    }

    private static boolean hasGeneratedTime(Template template) {
        return template.variables()
                .anyMatch(part -> !WrittenTime.readingsOf(part.text()).isEmpty());
    }

    /**
     * @param guarantee that of a place with another period
     * @param isAfterKill true if the application has seen no failure, and has lost its memory
     */
    public List<Difference> differences(Outcome run, List<Entry> entries, Guarantee guarantee, boolean isAfterKill) {
        return with(Shift.HARMFUL, run, entries, isAfterKill)
                .map(moved ->
                        new Difference(moved.field().target(), guarantee, Difference.Form.OTHER_VALUE, moved.text()))
                .toList();
    }

    /** Returns why a time of a place may or may not be right. */
    public Map<Target, String> doubts(Outcome run, List<Entry> entries, boolean isAfterKill) {
        Map<Target, String> doubts = new TreeMap<>();
        with(Shift.DOUBTFUL, run, entries, isAfterKill)
                .forEach(moved -> doubts.putIfAbsent(
                        moved.field().target(),
                        moved.text()
                                + ", which is right for the time of a next attempt, and wrong for a period. Check which it is"
                                + UnseenCauses.orIgnore(moved.field().name())));
        return doubts;
    }

    public List<String> reliedOn(Outcome run, List<Entry> entries) {
        return Stream.concat(
                        with(Shift.POSTPONED, run, entries, false)
                                .map(moved -> "a fault may move the time in "
                                        + moved.field().name() + ", as it moves that of a next attempt"),
                        unsteady.stream()
                                .map(field -> "any time in " + field.name()
                                        + " is right, because its distance from the run varies without a fault"))
                .toList();
    }

    private Stream<Moved> with(Shift shift, Outcome run, List<Entry> entries, boolean isAfterKill) {
        return movedIn(run, entries).stream().filter(moved -> judged(moved, run, isAfterKill) == shift);
    }

    /** A back-off grows with the attempts. Their number is in memory, or beside the time in a field that the test may leave out. */
    private Shift judged(Moved moved, Outcome run, boolean isAfterKill) {
        if (moved.shift().compareTo(Shift.DOUBLED) < 0) {
            return moved.shift();
        }
        boolean mayBeInMemory = moved.shift() == Shift.DOUBLED && !isAfterKill;
        return mayBeInMemory || hasOtherChange(moved.field().target(), run) ? Shift.DOUBTFUL : Shift.HARMFUL;
    }

    /** Returns true if a field has a new value, although it has the same ones in all runs without a fault. */
    private boolean hasOtherChange(Target target, Outcome run) {
        Map<String, Set<String>> actual = valuesIn(run, target);
        Map<String, Set<String>> steady = valuesIn(first, target);
        replays.forEach(
                replay -> steady.entrySet().retainAll(valuesIn(replay, target).entrySet()));
        return steady.entrySet().stream()
                .anyMatch(field -> !field.getValue().containsAll(actual.getOrDefault(field.getKey(), Set.of())));
    }

    /** Returns the values of each field of a place, apart from times and the keys that a database chooses. */
    private static Map<String, Set<String>> valuesIn(Outcome run, Target target) {
        Stream<Map.Entry<String, List<String>>> ofPlace = run.placesOf(target).stream()
                .flatMap(place -> place.effects().stream()
                        .flatMap(effect -> effect.fields().entrySet().stream())
                        .filter(field -> !place.generated().contains(field.getKey())));
        Stream<Map.Entry<String, List<String>>> ofRequests = run.requests().stream()
                .filter(request -> request.target().equals(target))
                .flatMap(request -> request.fields().entrySet().stream());
        Map<String, Set<String>> values = new HashMap<>();
        Stream.concat(ofPlace, ofRequests)
                .forEach(field -> field.getValue().stream()
                        .filter(value -> WrittenTime.readingsOf(value).isEmpty())
                        .forEach(value -> values.computeIfAbsent(field.getKey(), path -> new HashSet<>())
                                .add(value)));
        return values;
    }

    /** Of several templates that differ only in generated values, an entry gets the one that suits it best. */
    private List<Moved> movedIn(Outcome run, List<Entry> entries) {
        if (first.start().equals(first.end()) || run.start().equals(run.end())) {
            return List.of();
        }
        return entries.stream()
                .flatMap(entry -> leastMoved(entry, run).stream())
                .toList();
    }

    private List<Moved> leastMoved(Entry entry, Outcome run) {
        Optional<List<Moved>> least = Optional.empty();
        for (int shape : templates.shapesOf(entry)) {
            for (int index : templates.shapes().get(shape)) {
                Template template = templates.templates().get(index);
                List<Moved> moved = movedFrom(template, template.usesIn(entry).orElseThrow(), run);
                if (moved.isEmpty()) {
                    return moved;
                }
                least = least.filter(earlier -> earlier.size() <= moved.size()).or(() -> Optional.of(moved));
            }
        }
        return least.orElse(List.of());
    }

    private List<Moved> movedFrom(Template template, List<Use> uses, Outcome run) {
        List<Use> usual = template.usesIn(template.entry()).orElse(uses);
        List<Moved> moved = new ArrayList<>();
        for (int index = 0; index < uses.size(); index++) {
            Field field = new Field(template.entry().target(), uses.get(index).path());
            List<Long> before = WrittenTime.readingsOf(usual.get(index).value());
            List<Long> after = WrittenTime.readingsOf(uses.get(index).value());
            if (!unsteady.contains(field) && !before.isEmpty() && before.size() == after.size()) {
                // The reading that is nearer to the run takes no offset of a zone for a period.
                int last = before.size() - 1;
                int reading = Distance.of(before.getFirst(), first).size()
                                < Distance.of(before.get(last), first).size()
                        ? 0
                        : last;
                compare(field, before.get(reading), after.get(reading), run).ifPresent(moved::add);
            }
        }
        return moved;
    }

    private Optional<Moved> compare(Field field, long before, long after, Outcome run) {
        Distance usual = Distance.of(before, first);
        Distance actual = Distance.of(after, run);
        long truncation = LongStream.of(15 * MINUTE, 5 * MINUTE, MINUTE)
                .filter(unit -> before % unit == 0 && after % unit == 0)
                .findFirst()
                .orElse(0);
        if (before == after || new Distance(actual.middle(), actual.error() + truncation).isAbout(usual, 1)) {
            return Optional.empty();
        }
        return Optional.of(new Moved(
                field,
                shiftOf(usual, actual),
                field.path() + " is " + actual.textBeside(usual) + " the run instead of " + usual.textBeside(actual)
                        + " it"));
    }

    private static Shift shiftOf(Distance usual, Distance actual) {
        if (usual.size() <= usual.error()) {
            return Shift.POSTPONED;
        }
        boolean isAddedAgain = usual.size() + usual.error() >= SHORTEST_PERIOD && actual.isAbout(usual, 2);
        boolean differsByDays = LongStream.of(usual.size(), actual.size(), Math.abs(actual.middle() - usual.middle()))
                .allMatch(size -> size > FURTHEST_ZONE);
        return differsByDays ? Shift.HARMFUL : isAddedAgain ? Shift.DOUBLED : Shift.DOUBTFUL;
    }
}
