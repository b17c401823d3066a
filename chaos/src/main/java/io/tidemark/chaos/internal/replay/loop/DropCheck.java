package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Ending;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.comparison.TableStates;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Further;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an application that polls on without a commit has dropped its input. A restart would deliver that input again, but in
 * production the next record comes first. So the fault is repeated with a further record, and compared with two undisturbed runs that have
 * got the same record. A third run has only that record, and shows the places in which a drop would make no difference.
 */
final class DropCheck {
    private static final List<Further> UNDISTURBED =
            List.of(Further.AFTER_INPUT, Further.WITH_INPUT, Further.WITHOUT_INPUT);
    private static final String GIVEN_UP =
            ". The application has given the record up, and the next record commits past it";

    private final Set<String> ignored;
    private final Baseline baseline;
    private final List<Outcome> runs = new ArrayList<>();

    /** The faults whose trials have had a clear result. */
    private final Set<String> settled = new HashSet<>();

    private final Set<String> dropping = new HashSet<>();

    private @Nullable Expectation expected;
    private boolean hasFailed;

    DropCheck(Set<String> ignored, Baseline baseline) {
        this.baseline = baseline;
        this.ignored = ignored;
    }

    /** Returns false if the application cannot process the further record even without a fault. */
    boolean isPossible() {
        return !hasFailed;
    }

    /** Returns how the next run gets the further record. Only {@link Further#ON_REQUEST} has the fault. */
    Further next() {
        return runs.size() < UNDISTURBED.size() ? UNDISTURBED.get(runs.size()) : Further.ON_REQUEST;
    }

    void addUndisturbed(Outcome outcome, Ending ending) {
        hasFailed |= ending != Ending.FINISHED;
        runs.add(outcome);
        if (runs.size() == UNDISTURBED.size()) {
            expected = Expectation.of(runs.getFirst().withoutRequests(), runs.subList(0, 2), ignored);
        }
    }

    Awaited awaitedIn(Outcome outcome, ApplicationView view) {
        return new PendingWork(ofFurtherRecordAlone()).in(outcome, lacksOf(outcome), expected(), view, false);
    }

    private Expectation expected() {
        return Objects.requireNonNull(expected);
    }

    private Outcome ofFurtherRecordAlone() {
        return runs.get(UNDISTURBED.indexOf(Further.WITHOUT_INPUT));
    }

    /** Returns what is missing in the places that the input writes. The runs here may end before a slow relay has emptied its outbox. */
    private List<Difference> lacksOf(Outcome outcome) {
        Set<Target> usual = baseline.expected().orElseThrow().targets();
        return expected().differences(outcome, true, Optional.empty()).stream()
                .filter(one -> usual.contains(one.target()))
                .filter(one -> one.mayHeal() && one.form() != Difference.Form.REPEATED)
                .toList();
    }

    /**
     * Notes a trial that has got the further record, and returns what it has lost. Other values alone prove no drop, since that record may have overtaken a kept one.
     *
     * @param isInDoubt true if its restart may have brought a dropped record back
     */
    List<Difference> addTrial(Fault fault, Outcome outcome, Ending ending, boolean isInDoubt) {
        List<Difference> lacks = lacksOf(outcome);
        boolean lacksInput = lacks.stream().anyMatch(one -> one.form() == Difference.Form.MISSING)
                || (lacks.stream().anyMatch(one -> one.target().kind() == Target.Kind.TABLE)
                        && TableStates.areEqual(outcome, ofFurtherRecordAlone()));
        if (!outcome.deadLetters().topics().equals(runs.getFirst().deadLetters().topics())) {
            return List.of();
        }
        if (ending == Ending.FINISHED && (lacksInput || (lacks.isEmpty() && !isInDoubt))) {
            settled.add(fault.name());
            lacks.forEach(any -> dropping.add(fault.name()));
            return lacks.stream().map(one -> one.followedBy(GIVEN_UP)).toList();
        }
        if (ending == Ending.RESTARTED && !lacksInput && !isInDoubt) {
            settled.add(fault.name());
        }
        return List.of();
    }

    /** Returns the faults after which the application has committed past a record that it had given up. */
    Set<String> droppingFaults() {
        return dropping;
    }

    /** Removes the doubts of the places in which its trials would have shown a loss. */
    void removeSettledDoubts(Guarantees guarantees) {
        if (!settled.isEmpty()) {
            lacksOf(ofFurtherRecordAlone()).forEach(one -> guarantees.removeDoubts(one.target(), settled));
        }
    }
}
