package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.settings.Incident;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses which incidents a run still tries. A place is a client with a topic or group, and one incident. Many suites give each test a
 * topic of its own, so each incident comes to one topic of a producer before any comes to a further one. Not thread-safe.
 */
final class IncidentLedger {
    /** An incident can miss, or its audit can have a gap. After so many tests, only one repetition tries it again. */
    private static final int MOST_MISSES = 2;

    private final Set<Cell> done;
    private final Map<Cell, IncidentOffer> known = new HashMap<>();
    private final Set<String> knownRows = new HashSet<>();

    /** These have the kind of a client in place of its row. */
    private final Set<Cell> doneForKind = new HashSet<>();

    private final Set<Cell> harmful = new HashSet<>();
    private final Map<Cell, Integer> misses = new HashMap<>();

    /** @param earlier the places that other JVMs of the run have hit */
    IncidentLedger(Collection<Cell> earlier) {
        done = new HashSet<>(earlier);
        done.forEach(place -> knownRows.add(place.row()));
    }

    /**
     * Returns true if the first run of a test is to carry an incident. A restart at a consumer comes before the application's first write,
     * so the first test of a group keeps its turn for the other incidents.
     */
    boolean wants(IncidentOffer offer) {
        return isOpen(offer)
                && !isOftenMissed(offer)
                && (offer.isWriter()
                        || offer.place().incident() != Incident.RESTART
                        || knownRows.contains(offer.place().row()))
                && !(isFurther(offer)
                        && known.values().stream()
                                .anyMatch(other -> other.kind().equals(offer.kind())
                                        && isOpen(other)
                                        && !isFurther(other)
                                        && !isOftenMissed(other)));
    }

    /** Returns false if the place was tried or has always missed, or if the incident has harmed this producer in another topic, which is the same mistake. */
    boolean isOpen(IncidentOffer offer) {
        return !done.contains(offer.place())
                && missesOf(offer) <= MOST_MISSES
                && !(offer.isWriter() && harmful.contains(offer.ofKind()));
    }

    /** Returns true if the incident has already hit the same producer in another topic, or another group. */
    boolean isFurther(IncidentOffer offer) {
        return doneForKind.contains(offer.ofKind());
    }

    private boolean isOftenMissed(IncidentOffer offer) {
        return missesOf(offer) >= MOST_MISSES;
    }

    private int missesOf(IncidentOffer offer) {
        return misses.getOrDefault(offer.isWriter() ? offer.ofKind() : offer.place(), 0);
    }

    void know(List<IncidentOffer> offers) {
        offers.forEach(offer -> known.put(offer.place(), offer));
    }

    /** Notes that a place gets its one repetition. */
    void take(IncidentOffer offer) {
        done.add(offer.place());
    }

    void note(Optional<Cell> struck, List<Cell> cells) {
        for (Cell cell : cells) {
            knownRows.add(cell.row());
            Optional<Cell> ofKind = Optional.ofNullable(known.get(cell.place())).map(IncidentOffer::ofKind);
            if (cell.isHit()) {
                done.add(cell.place());
                ofKind.ifPresent(doneForKind::add);
                ofKind.filter(any -> cell.isHarm()).ifPresent(harmful::add);
            }
        }
        struck.filter(place -> cells.stream()
                        .noneMatch(cell -> cell.isHit() && cell.place().equals(place)))
                .map(place -> Optional.ofNullable(known.get(place))
                        .filter(IncidentOffer::isWriter)
                        .map(IncidentOffer::ofKind)
                        .orElse(place))
                .ifPresent(place -> misses.merge(place, 1, Integer::sum));
    }
}
