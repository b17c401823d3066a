package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import java.util.Optional;

/**
 * What the faults of one kind have done to one place.
 *
 * @param worst the worst of those that were tried
 */
record Cell(Extent extent, Guarantee worst) {
    /** Returns the result. An unfinished kind has none unless it is bad, because a further fault might have been worse. */
    Optional<Guarantee> result() {
        return Optional.of(worst).filter(one -> extent == Extent.FINISHED || one.compareTo(Guarantee.NOT_SEEN) >= 0);
    }

    boolean isGuarantee() {
        return result().filter(one -> one != Guarantee.NOT_SEEN).isPresent();
    }

    String text() {
        return result().map(Guarantee::text).orElse(extent.text);
    }

    Cell with(Cell other) {
        return new Cell(extent.with(other.extent), worst.compareTo(other.worst) > 0 ? worst : other.worst);
    }
}
