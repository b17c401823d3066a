package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds, during the first replay of a burst, what the application has written for that burst in the test's own run. */
final class OwnOutcome {
    private final Burst burst;
    private final OutcomeReader reader;
    private final StoreChanges tables;
    private final Set<String> ignored;
    private Optional<Outcome> settled = Optional.empty();
    private Outcome replay = Outcome.of(List.of(), List.of());

    OwnOutcome(Burst burst, OutcomeReader reader, StoreChanges tables, Set<String> ignored) {
        this.burst = burst;
        this.reader = reader;
        this.tables = tables;
        this.ignored = ignored;
    }

    void onReading(Outcome soFar) {
        replay = soFar;
    }

    /** Until the first replay has ended, this is what it waits for. A difference that no wait can mend is left out. */
    Outcome outcome() {
        return settled.orElseGet(() -> isAhead() || isInVain() ? replay : reader.ofOwnRun(tables));
    }

    /** The test has gone on before the application had written all that the replay has. */
    private boolean isAhead() {
        long endNanos = burst.end().nanos();
        Authorship written = burst.authorship();
        return burst.unexplained().isEmpty()
                && (!written.unknown().isEmpty()
                        || written.repeated().stream().anyMatch(sent -> sent.nanos() - endNanos > 0));
    }

    private boolean isInVain() {
        return replay.places().isEmpty() && !burst.first().isOfFixture() && burst.wasOverAtCommit();
    }

    void settle(Outcome firstReplay) {
        replay = firstReplay;
        burst.settle();
        settled = Optional.of(reader.ofOwnRun(tables, firstReplay));
        burst.recordsOfCalls()
                .forEach(sent -> reader.reliedOn()
                        .add("the test itself has written to " + sent.topic()
                                + " between the application's commit and the next burst"));
    }

    /** Returns the places in which the first replay differs. */
    private Set<Target> differing(Outcome own) {
        return Expectation.differing(own, List.of(replay), ignored);
    }

    /** Returns true if the difference may be that a relay had not finished when the test went on. */
    boolean mayLackPendingWork() {
        Authorship written = burst.authorship();
        boolean hasSent = !written.repeated().isEmpty()
                || !written.unknown().isEmpty()
                || !replay.requests().isEmpty();
        return hasSent
                && burst.unexplained().size() == burst.recordsOfCalls().size()
                && differing(outcome()).stream().anyMatch(place -> place.kind() == Target.Kind.TABLE);
    }

    /** Takes the burst's new end if that explains a difference, and adds none. Returns true if none is left. */
    boolean onNewEnd() {
        Outcome completed = reader.ofOwnRun(tables);
        Set<Target> before = differing(outcome());
        Set<Target> now = differing(completed);
        if (before.containsAll(now) && !before.equals(now)) {
            settled = Optional.of(completed);
        }
        return now.isEmpty();
    }
}
