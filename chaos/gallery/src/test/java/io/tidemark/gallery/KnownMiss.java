package io.tidemark.gallery;

import java.util.Map;

/**
 * A mistake that the usual layout can hide. The manual says why. Without that reason, a verdict must find it with every seed.
 *
 * @param trial the trial that reveals it in this layout
 */
record KnownMiss(Layout layout, String trial) {
    static final Map<Pair, KnownMiss> ALL = Map.of(
            // No second relay sends the failed bill in time.
            Pair.OUTBOX_OVERTAKING,
            new KnownMiss(new Layout(1, 1, 1), "a failed PRODUCE to bills"),
            // One broker returns both partitions in one fetch.
            Pair.PARTIAL_SEEK,
            new KnownMiss(
                    new Layout(1, 2, 1),
                    "an error in a backlog at request to ledger-db (insert into seen(id) values (?))"));
}
