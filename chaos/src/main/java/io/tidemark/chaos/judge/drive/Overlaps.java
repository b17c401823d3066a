package io.tidemark.chaos.judge.drive;

import io.tidemark.chaos.judge.inject.Trial;
import io.tidemark.chaos.judge.observe.Groups;
import io.tidemark.chaos.judge.observe.Hit;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out that something else than its fault has made the application read its records again during a trial. That would hide
 * that it has dropped them.
 */
final class Overlaps {
    /** What can overlap a trial. */
    enum Overlap {
        EARLIER_REBALANCE("a rebalance that had begun before it"),
        OTHER_REBALANCE("a rebalance that another instance began"),
        /** The application can only get on with new clients, which read the uncommitted records again. */
        STUCK_PRODUCER("a producer that kept repeating TXN_OFFSET_COMMIT");

        final String words;

        Overlap(String words) {
            this.words = words;
        }
    }

    private final Harness harness;
    /** What has overlapped a repetition too, and so belongs to the application. */
    private final Set<Overlap> usual = EnumSet.noneOf(Overlap.class);

    private volatile boolean wasStable;
    private volatile int rebalances;
    private int starts;
    private int stuckProducers;

    Overlaps(Harness harness) {
        this.harness = harness;
    }

    void beginTrial() {
        stuckProducers = harness.traffic().stuckProducers().count();
        starts = harness.instances().plannedStarts();
    }

    /** Called on the loop. */
    void onHit(Hit hit) {
        wasStable = harness.traffic().groups().areStable(instance -> false, false);
        rebalances = harness.traffic().groups().rebalances().size();
    }

    boolean hasStuckProducer() {
        return harness.traffic().stuckProducers().count() > stuckProducers;
    }

    Optional<Overlap> of(Trial trial, Hit hit, boolean isRepetition) {
        if (hasStuckProducer()) {
            // It never becomes usual, because it belongs to the client and not to the application.
            return Optional.of(Overlap.STUCK_PRODUCER);
        }
        // Whether a restart may have hidden a loss is decided when it is made.
        Optional<Integer> first = harness.traffic().groups().rebalances().stream()
                .skip(rebalances)
                .findFirst()
                .filter(instance -> instance != Groups.RESTART);
        Optional<Overlap> found;
        if (trial.isKill()
                || trial.fault().rebalances()
                || harness.instances().plannedStarts() > starts
                || first.isEmpty()) {
            found = Optional.empty();
        } else if (!wasStable) {
            found = Optional.of(Overlap.EARLIER_REBALANCE);

        } else {
            found = first.filter(instance -> instance != hit.instance()).map(other -> Overlap.OTHER_REBALANCE);
        }
        if (isRepetition) {
            found.ifPresent(usual::add);
        }
        return found.filter(overlap -> !usual.contains(overlap));
    }
}
