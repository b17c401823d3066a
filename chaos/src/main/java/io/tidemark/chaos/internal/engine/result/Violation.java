package io.tidemark.chaos.internal.engine.result;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A finding of a verdict, a kill test or a replay: one way in which the output is wrong or not seen, with its evidence.
 *
 * @param number that of the input record; -1 if the violation belongs to no single one
 * @param topic the topic of the output; empty for a sink
 * @param what for example {@code came out 2 times:}
 * @param places where the outputs are
 * @param details the input, the commits and the events around it
 * @param way what became of the record in the instances; may be empty
 * @param traits what else decides its cure and its entry
 * @param target its row in the table of the report
 * @param guarantee its result in that row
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
        Exhibit exhibit,
        Target target,
        Guarantee guarantee) {
    /** The number of a violation whose key is the name of a total, such as the sum of a column. */
    public static final long OF_A_TOTAL = -2;
    /** The number of a violation of a replay, which compares each place as a whole. */
    public static final long OF_A_PLACE = -3;

    /** What a comparison knows beside the damage. */
    public enum Trait {
        /** The effect is an HTTP request. */
        OF_REQUEST,
        /** A value is as if some work was not done. */
        UNFINISHED,
        /** The input has a dead letter. */
        SET_ASIDE,
        /** A member of a share group has rejected the input. */
        REJECTED,
        /** The members of a share group have released the input several times, and have not got it again. */
        RELEASED,
        /** A correct application can have it too, so it fails only a strict test. */
        DOUBT,
        /** It is harm that did not come again. That is a doubt, which no list of what is not seen allows. */
        UNCONFIRMED,
        /** Its trial has shown the whole mistake, so a report names that trial. */
        PROOF
    }

    public Violation(
            Damage damage,
            long number,
            String key,
            String topic,
            String what,
            List<String> places,
            List<String> details) {
        this(
                damage,
                number,
                key,
                topic,
                what,
                places,
                details,
                Cause.UNKNOWN,
                List.of(),
                Set.of(),
                Exhibit.NONE,
                topic.isEmpty() ? Target.APPLICATION : new Target(Target.Kind.TOPIC, topic),
                switch (damage) {
                    case LOST, UNPROCESSED -> Guarantee.LOST;
                    case DUPLICATED -> Guarantee.DUPLICATED;
                    default -> Guarantee.CHANGED;
                });
    }

    public boolean isDoubt() {
        return traits.contains(Trait.DOUBT);
    }

    /** Returns for example {@code record 17 of key c2 has no output}. */
    public String statement() {
        if (number == OF_A_PLACE || damage == Damage.FAILED_TEST) {
            return what;
        }
        return (isOfOneInput() ? "record " + number + (key.isEmpty() ? "" : " of key " + key) : key) + " "
                + what.replaceFirst(":$", "");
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
        return new Violation(
                damage, number, key, topic, what, places, details, cause, way, known, exhibit, target, guarantee);
    }

    public Violation with(Exhibit known) {
        return new Violation(
                damage, number, key, topic, what, places, details, cause, way, traits, known, target, guarantee);
    }

    public Violation withDetailsBefore(List<String> first) {
        List<String> all = Stream.concat(first.stream(), details.stream()).toList();
        return new Violation(
                damage, number, key, topic, what, places, all, cause, way, traits, exhibit, target, guarantee);
    }

    public Violation explained(Cause why, List<Moment> moments) {
        return new Violation(
                damage, number, key, topic, what, places, details, why, moments, traits, exhibit, target, guarantee);
    }

    public Violation in(Target row, Guarantee result) {
        return new Violation(
                damage, number, key, topic, what, places, details, cause, way, traits, exhibit, row, result);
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
