package io.tidemark.chaos.internal.replay.loop;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Harm;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Disturbed;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what each try of a fault has shown, and confirms harm. Harm is confirmed when one fault has shown it twice, with an undisturbed
 * run in between. If that run has the harm too, the place varies without a fault, and no try differs there any more. The other faults
 * that show confirmed harm are not repeated. Harm that is not confirmed is a doubt.
 */
final class HarmCheck {
    /** How often a fault is tried at most, with its first trial. */
    private static final int MAX_TRIES = 4;

    private final Baseline baseline;
    private final Set<String> ignored;
    private final Map<Fault, List<Try>> tries = new LinkedHashMap<>();

    /** One try of a fault: its trial, and the runs that settle its dead letters and its dropped records. */
    static final class Try {
        final Fault fault;
        final List<Disturbed> trials = new ArrayList<>();
        final List<Difference> dropped = new ArrayList<>();

        /** How long a run without a fault must last to meet what time alone may have done in this try. */
        long lastedMs;

        boolean hasRunAfter;

        /** How long the longest control after it has lasted, or -1. */
        long controlledMs = -1;

        private @Nullable Expectation comparedWith;
        private final Map<Harm, Difference> harms = new LinkedHashMap<>();
        private boolean differs;

        private Try(Fault fault) {
            this.fault = fault;
        }

        /** Returns true if time or a restart alone may have caused its harm, and no control of about its length has ruled that out. */
        boolean lacksControl() {
            return lastedMs > 2 * controlledMs && harms.keySet().stream().anyMatch(Harm::isLossOrChange);
        }
    }

    HarmCheck(Baseline baseline, Set<String> ignored) {
        this.baseline = baseline;
        this.ignored = ignored;
    }

    Try begin(Fault fault) {
        Try next = new Try(fault);
        tries.computeIfAbsent(fault, first -> new ArrayList<>()).add(next);
        return next;
    }

    private Stream<Try> all() {
        return tries.values().stream().flatMap(List::stream);
    }

    private List<Try> triesOf(Fault fault) {
        return tries.getOrDefault(fault, List.of());
    }

    List<Disturbed> trials() {
        return all().flatMap(one -> one.trials.stream()).toList();
    }

    /** @param controlledMs how long the run has lasted at least before its restart, or -1 if it has had none */
    void onUndisturbed(long controlledMs) {
        all().forEach(one -> {
            one.hasRunAfter = true;
            one.controlledMs = Math.max(one.controlledMs, controlledMs);
        });
    }

    /** Compares a try that has ended. Each further undisturbed run can change the result. */
    private Try compared(Try one) {
        Expectation expected = baseline.expected().orElseThrow();
        if (one.comparedWith != expected) {
            List<Finding> findings = Guarantees.findingsOf(one.trials, expected).stream()
                    .filter(found ->
                            !ignored.contains(found.difference().target().name()))
                    .toList();
            List<Difference> harms = Stream.concat(
                            findings.stream().filter(Finding::isHarm).map(Finding::difference), one.dropped.stream())
                    .toList();
            one.comparedWith = expected;
            one.differs = !findings.isEmpty();
            one.harms.clear();
            harms.forEach(harm -> one.harms.putIfAbsent(Harm.of(harm, one.fault, harms), harm));
        }
        return one;
    }

    /** Returns the harm that a fault has shown in any try, each with its first difference. */
    private Map<Harm, Difference> harmsOf(Fault fault) {
        Map<Harm, Difference> harms = new LinkedHashMap<>();
        triesOf(fault).forEach(one -> compared(one).harms.forEach(harms::putIfAbsent));
        return harms;
    }

    private boolean hasShownTwice(Fault fault, Harm harm) {
        return triesOf(fault).stream()
                        .filter(one -> compared(one).harms.containsKey(harm))
                        .count()
                > 1;
    }

    /** Returns the faults that confirm what a fault has shown. One that cannot fail the test confirms nothing for one that can. */
    private Stream<Fault> witnessesOf(Fault shower, Harm harm) {
        return tries.keySet().stream()
                .filter(fault -> (fault.isGuarded() || !shower.isGuarded()) && hasShownTwice(fault, harm));
    }

    /** Puts the fault first that harms most places in the same way, so that one repetition and one entry cover them all. */
    private Comparator<Fault> widestFirst(Harm harm) {
        return Comparator.comparingLong(fault -> -harmsOf(fault).keySet().stream()
                .filter(other -> other.sort() == harm.sort())
                .count());
    }

    /** Returns the last try of the fault that is to be repeated next; nothing if all harm is confirmed or has had its tries. */
    Optional<Try> toRepeat(ReplayDriver driver) {
        Map<Harm, List<Fault>> open = new LinkedHashMap<>();
        for (Fault fault : tries.keySet()) {
            harmsOf(fault).keySet().stream()
                    .filter(harm -> triesOf(fault).size() < MAX_TRIES
                            && witnessesOf(fault, harm).findAny().isEmpty())
                    .forEach(harm -> open.computeIfAbsent(harm, first -> new ArrayList<>())
                            .add(fault));
        }
        // The worst harm comes first, because its control also serves the others.
        return open.keySet().stream()
                .max(Comparator.comparing(Harm::guarantee))
                .flatMap(harm -> open.getOrDefault(harm, List.of()).stream()
                        .min(Comparator.comparing((Fault fault) -> !fault.isGuarded())
                                .thenComparing(widestFirst(harm))
                                .thenComparing(fault -> driver.rankOf(
                                        fault,
                                        Objects.requireNonNull(harmsOf(fault).get(harm))))))
                .map(fault -> triesOf(fault).get(triesOf(fault).size() - 1));
    }

    /**
     * Returns true if a try has changed a value in a place whose rows have keys from a counter. Another counter, such as that of a stub,
     * may have equalled that key by chance. Only the next run shows that, since later faults can bring them back into step.
     */
    boolean mayHaveMovedCounter(Try one) {
        return compared(one).harms.values().stream()
                .anyMatch(harm -> harm.form() == Difference.Form.OTHER_VALUE
                        && baseline.expected().orElseThrow().hasCountedKey(harm.target()));
    }

    /** Returns true if the first try of a fault differs, and no undisturbed run has followed that could show a drift as the cause. */
    boolean lacksLastRun() {
        return tries.values().stream()
                .map(some -> some.getFirst())
                .anyMatch(first -> !first.hasRunAfter && compared(first).differs);
    }

    /** Gives each harm of a fault its proof, or makes it a doubt. */
    void judge(Guarantees guarantees) {
        guarantees
                .findings()
                .values()
                .forEach(findings ->
                        findings.removeIf(one -> one.isHarm() && !one.trial().isEmpty()));
        for (Fault fault : tries.keySet()) {
            harmsOf(fault)
                    .forEach((harm, difference) -> guarantees.add(witnessesOf(fault, harm)
                            .min(widestFirst(harm))
                            .map(witness -> new Finding(
                                    difference, fault.name(), Optional.of(new Harm.Proof(witness.name(), harm.sort()))))
                            .orElseGet(() -> doubtOf(fault, harm, difference))));
        }
    }

    /** A repeat and a dead letter keep their guarantee, which also holds if chance has caused them. */
    private Finding doubtOf(Fault fault, Harm harm, Difference shown) {
        int count = triesOf(fault).size();
        String why = count < MAX_TRIES
                ? ". The replays have ended before this was confirmed"
                : ". Only 1 of " + count
                        + " tries of the fault has shown this, so chance may have caused it. Look for a tight timeout or a race";
        Guarantee guarantee = harm.isLossOrChange() ? Guarantee.NOT_SEEN : harm.guarantee();
        return new Finding(shown.as(guarantee, Difference.Form.UNCONFIRMED).followedBy(why), fault.name());
    }
}
