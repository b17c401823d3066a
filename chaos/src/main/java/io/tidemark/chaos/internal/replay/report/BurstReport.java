package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the replays of one burst have shown, by kind of fault.
 *
 * @param seen has no finding for the faults that were left out
 * @param whyUnfinished the reason why a kind is {@linkplain Extent#isUnfinished() unfinished}
 * @param faults in the order in which they were tried
 * @param steps the full name of each step by its short name, in the order of their execution
 */
public record BurstReport(
        BurstResult seen,
        Map<FaultKind, Extent> extents,
        String whyUnfinished,
        List<TriedFault> faults,
        Map<String, String> steps) {
    Optional<TriedFault> faultOf(Finding finding) {
        return faults.stream()
                .filter(fault -> fault.names().full().equals(finding.trial()))
                .findFirst();
    }

    Extent extentOf(FaultKind kind) {
        return extents.getOrDefault(kind, Extent.NOT_CHOSEN);
    }

    /** Returns the kinds of which no fault is left to try. */
    public Set<FaultKind> settledKinds() {
        return Stream.of(FaultKind.values())
                .filter(kind ->
                        extentOf(kind) != Extent.NOT_CHOSEN && !extentOf(kind).isUnfinished())
                .collect(Collectors.toSet());
    }

    /** Returns true if a finding counts for this kind. One that shows without a fault counts for each. */
    boolean isOf(FaultKind kind, Finding finding) {
        return faultOf(finding).map(fault -> fault.kind() == kind).orElse(true);
    }

    /** Returns the findings of these kinds. */
    BurstResult seenUnder(Set<FaultKind> kinds) {
        Guarantees guarantees =
                new Guarantees(new TreeMap<>(), seen.guarantees().reliedOn());
        seen.guarantees().findings().forEach((place, all) -> {
            List<Finding> some = new ArrayList<>(all);
            some.removeIf(finding -> kinds.stream().noneMatch(kind -> isOf(kind, finding)));
            guarantees.findings().put(place, some);
        });
        return new BurstResult(
                seen.input(), guarantees, seen.trials(), seen.explained(), seen.needsMoreInput(), seen.sameStepsAs());
    }

    /** Returns the findings of these kinds. If one of them is unfinished, or if no fault applies, no place has a guarantee. */
    BurstResult under(Set<FaultKind> kinds) {
        BurstResult result = seenUnder(kinds);
        if (kinds.stream().map(this::extentOf).anyMatch(Extent::isUnfinished)) {
            seen.guarantees().findings().keySet().forEach(place -> result.guarantees()
                    .addUnseen(place, whyUnfinished, ""));
        } else if (Extent.haveNoFaults(extents.values())) {
            seen.guarantees().findings().keySet().forEach(place -> result.guarantees()
                    .addUnseen(place, "the application has no step for these kinds of faults", ""));
        }
        return result;
    }
}
