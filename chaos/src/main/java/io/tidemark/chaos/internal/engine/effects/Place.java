package io.tidemark.chaos.internal.engine.effects;

import io.tidemark.internal.content.fields.Times;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A topic, a table or the requests of one kind, at one moment.
 *
 * @param service the name of the database or the service; empty for a topic
 * @param generated the columns whose values the database chooses
 * @param old the rows of a large table that are not among its effects
 * @param floats the columns of floating-point numbers
 */
public record Place(
        String name,
        String service,
        Kind kind,
        List<Effect> effects,
        Set<String> generated,
        Set<Trait> traits,
        OldRows old,
        Set<String> floats) {
    /** What is known of a place beside its content. None of these makes a difference harmless. */
    public enum Trait {
        /** The application also reads this topic. */
        READ_BACK,
        /** These keys of Redis have an expiry. */
        EXPIRING,
        /** The service has answered each of these requests with status 200, as it answers one that only reads. */
        ANSWERED_WITH_200,
        /** These requests are PATCHes, and the service has answered one with status 204 and the others with 200 or 204. */
        PATCHED,
        /** Each effect is one item of a bulk request. */
        ITEMS,
        /** The test writes rows of this table before each input. Only those that the application has changed are effects. */
        PREPARED,
        /** This table has changed, but no statement names or reaches it. A hidden trigger writes it, or another test. */
        UNNAMED
    }

    public Place(String name, String service, Kind kind, List<Effect> effects, Set<String> generated) {
        this(name, service, kind, effects, generated, Set.of(), OldRows.NONE);
    }

    public Place(
            String name,
            String service,
            Kind kind,
            List<Effect> effects,
            Set<String> generated,
            Set<Trait> traits,
            OldRows old) {
        this(name, service, kind, effects, generated, traits, old, Set.of());
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** What a place holds. */
    public enum Kind {
        TOPIC("record"),
        TABLE("row"),
        REQUESTS("request");

        private final String noun;

        Kind(String noun) {
            this.noun = noun;
        }
    }

    /** Returns the name of its topic; empty if it is none. */
    public String topic() {
        return kind == Kind.TOPIC ? name : "";
    }

    public Place with(List<Effect> others) {
        return new Place(name, service, kind, others, generated, traits, old, floats);
    }

    public Place withFloats(Set<String> columns) {
        return new Place(name, service, kind, effects, generated, traits, old, columns);
    }

    public Place with(Set<Trait> more) {
        Set<Trait> all = Stream.concat(traits.stream(), more.stream()).collect(Collectors.toUnmodifiableSet());
        return new Place(name, service, kind, effects, generated, all, old, floats);
    }

    public Place named(String other) {
        return new Place(other, service, kind, effects, generated, traits, old, floats);
    }

    public Place emptied() {
        return new Place(name, service, kind, List.of(), generated, traits, OldRows.NONE, floats);
    }

    /** Returns the number of its effects and its old rows. */
    public long size() {
        return effects.size() + old.count();
    }

    public boolean hasContentOf(Place other) {
        return effects.equals(other.effects) && old.equals(other.old);
    }

    /** Returns true if more has changed than the current time in some rows, as a scheduler's table of locks has it. */
    public boolean hasChangedSince(Place before, Times times) {
        return !old.equals(before.old)
                || effects.size() != before.effects.size()
                || IntStream.range(0, effects.size())
                        .anyMatch(i -> !effects.get(i).isSameAs(before.effects.get(i), times));
    }

    /** Returns a topic as the table of the last record of each key, and any other place as it is. */
    public Place compacted() {
        if (kind != Kind.TOPIC) {
            return this;
        }
        Map<String, Effect> last = new LinkedHashMap<>();
        effects.forEach(effect -> last.put(effect.key(), effect));
        return with(List.copyOf(last.values()));
    }

    public Set<String> paths() {
        return effects.stream()
                .flatMap(effect -> effect.fields().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns for example {@code 2 rows in payment}. */
    public String count(long count) {
        return amount(count) + " " + where();
    }

    public String where() {
        return (kind == Kind.REQUESTS ? "at " : "in ") + name;
    }

    /** Returns for example {@code 2 rows}. */
    public String amount(long count) {
        String noun = has(Trait.ITEMS) ? "item" : has(Trait.PREPARED) ? "changed row" : kind.noun;
        return (count == 0 ? "no" : Long.toString(count)) + " " + noun + (count > 1 ? "s" : "");
    }
}
