package io.tidemark.chaos.internal.engine.result;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One way in which the output for an input record breaks the promise, with its evidence.
 *
 * @param number that of the input record; -1 if the violation belongs to no single one
 * @param topic the topic of the output; empty for a sink
 * @param what for example {@code came out 2 times:}
 * @param places where the outputs are
 * @param details the input, the commits and the events around it
 * @param way what became of the record in the instances; may be empty
 * @param traits what else decides its cure
 */
public record Violation(
        Damage damage,
        long number,
        String key,
        String topic,
        String what,
        List<String> places,
        List<String> details,
        Cause cause,
        List<Moment> way,
        Set<Trait> traits,
        Exhibit exhibit) {
    /** The number of a violation whose key is the name of a total, such as the sum of a column. */
    public static final long OF_A_TOTAL = -2;

    /** What a comparison of effects knows beside the damage. */
    public enum Trait {
        /** The effect is an HTTP request. */
        OF_REQUEST,
        /** A value is as if some work was not done. */
        UNFINISHED,
        /** The input has a dead letter. */
        SET_ASIDE
    }

    public Violation(
            Damage damage,
            long number,
            String key,
            String topic,
            String what,
            List<String> places,
            List<String> details) {
        this(damage, number, key, topic, what, places, details, Cause.UNKNOWN, List.of(), Set.of(), Exhibit.NONE);
    }

    /** Returns what stays the same while more input comes: a wrong value belongs to its key, not to its last record. */
    public List<Object> identity() {
        return isOfOneInput() ? List.of(number) : List.of(topic, key);
    }

    /** Returns false for a value that comes from several inputs. */
    public boolean isOfOneInput() {
        return damage != Damage.WRONG_VALUE && number != OF_A_TOTAL;
    }

    /** Returns true if output that comes late could mend it. */
    public boolean isLack() {
        return damage == Damage.LOST || damage == Damage.UNPROCESSED || traits.contains(Trait.UNFINISHED);
    }

    public Violation with(Set<Trait> known) {
        return new Violation(damage, number, key, topic, what, places, details, cause, way, known, exhibit);
    }

    public Violation with(Exhibit known) {
        return new Violation(damage, number, key, topic, what, places, details, cause, way, traits, known);
    }

    public Violation explained(Cause knownCause, List<Moment> knownWay) {
        return new Violation(damage, number, key, topic, what, places, details, knownCause, knownWay, traits, exhibit);
    }

    public List<String> evidence() {
        return Stream.of(
                        Stream.of(what),
                        places.stream().map(place -> "  " + place),
                        cause.lines().stream(),
                        details.stream())
                .flatMap(lines -> lines)
                .toList();
    }
}
