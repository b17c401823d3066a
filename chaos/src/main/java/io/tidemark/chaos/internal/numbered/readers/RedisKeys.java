package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.effects.Place.Trait;
import io.tidemark.chaos.internal.proxy.redis.KeyType;
import io.tidemark.chaos.internal.proxy.redis.RedisReader;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The keys of one pattern. They make two tables: the name of the one whose keys have a time to live ends with {@code (expiring)}. */
final class RedisKeys {
    private final String pattern;
    private final HeldTable lasting;
    private final HeldTable expiring;
    private final Set<KeyType> types = EnumSet.noneOf(KeyType.class);
    private boolean hasLasting;
    private boolean hasExpiring;

    /** Why the current reading has failed; empty if it has not. */
    private String failure = "";

    RedisKeys(String pattern, Supplier<HeldTable> holders) {
        this.pattern = pattern;
        this.lasting = holders.get();
        this.expiring = holders.get();
    }

    String nameOf(boolean isExpiring) {
        return isExpiring ? pattern + " (expiring)" : pattern;
    }

    HeldTable table(boolean isExpiring) {
        return isExpiring ? expiring : lasting;
    }

    Set<KeyType> types() {
        return types;
    }

    void onKey(RedisReader.Key key) {
        types.add(key.type());
        hasLasting |= !key.isExpiring();
        hasExpiring |= key.isExpiring();
    }

    /** Notes that a command sets a time to live, since a lock is often gone at each reading. */
    void onExpiry() {
        hasExpiring = true;
    }

    /** @param why empty when a reading begins */
    void fail(String why) {
        failure = why;
    }

    /** Returns why the keys are not read; empty if they are. */
    String gap() {
        return Stream.of(lasting.excess(), expiring.excess(), failure)
                .filter(why -> !why.isEmpty())
                .map(why -> "the table " + pattern + " of Redis is not read, because " + why)
                .findFirst()
                .orElse("");
    }

    long heldBytes() {
        return lasting.heldBytes() + expiring.heldBytes();
    }

    boolean hasChanged() {
        return lasting.hasChanged() || expiring.hasChanged();
    }

    boolean hasOldRows() {
        return places().stream().anyMatch(place -> place.old().count() > 0);
    }

    private List<Boolean> forms() {
        return !hasExpiring ? List.of(false) : hasLasting ? List.of(false, true) : List.of(true);
    }

    List<String> names() {
        return forms().stream().map(this::nameOf).toList();
    }

    List<Place> places() {
        List<Place> places = new ArrayList<>();
        for (boolean isExpiring : gap().isEmpty() ? forms() : List.<Boolean>of()) {
            Place place = table(isExpiring).place();
            if (place != null) {
                places.add(isExpiring ? place.with(Set.of(Trait.EXPIRING)) : place);
            }
        }
        return places;
    }
}
