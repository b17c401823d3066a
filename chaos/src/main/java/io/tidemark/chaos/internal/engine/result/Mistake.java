package io.tidemark.chaos.internal.engine.result;

import io.tidemark.requests.ClientFault;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The violations that have one cause in the application.
 *
 * @param violations those of the trial that shows it best first, and the others in the order of their trials
 */
public record Mistake(List<Violation> violations) {
    /** Returns them in the order in which they were found. A kill test has one at most. */
    public static List<Mistake> allIn(List<Violation> violations, List<TrialResult> trials) {
        List<String> order = trials.stream()
                .filter(trial -> trial.outcome() == TrialResult.Outcome.HARMED)
                .map(TrialResult::name)
                .toList();
        // A record says more than a total.
        return violations.stream()
                .sorted(Comparator.comparing(one -> !one.isOfOneInput()))
                .sorted(Comparator.comparingInt(
                        one -> Math.floorMod(order.indexOf(one.cause().trial()), order.size() + 1)))
                .sorted(Comparator.comparing(one -> !one.traits().contains(Violation.Trait.PROOF)))
                .collect(Collectors.groupingBy(one -> one.cause().mistake(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Mistake::new)
                .toList();
    }

    public Violation first() {
        return violations.getFirst();
    }

    /** Returns the first violation of each kind. */
    public List<Violation> examples() {
        Set<Damage> seen = new HashSet<>();
        return violations.stream().filter(one -> seen.add(one.damage())).toList();
    }

    /**
     * Returns the cause of an example with the call that repeats it most surely. One kill does harm only if a batch has a certain
     * size, and another always does. So this is the trial of the same kind that has harmed the most records on its own.
     */
    public Cause withSurestCall(Violation example, List<TrialResult> trials) {
        Cause own = example.cause();
        Map<String, TrialResult.Label> labels = trials.stream()
                .map(TrialResult::label)
                .collect(Collectors.toMap(TrialResult.Label::name, label -> label, (one, again) -> one));
        Function<Cause, Optional<ClientFault>> kind =
                cause -> Optional.ofNullable(labels.get(cause.trial())).map(TrialResult.Label::kind);
        return violations.stream()
                .map(Violation::cause)
                .filter(other -> !other.mistake().isEmpty()
                        && other.quicker().isEmpty()
                        && kind.apply(other).equals(kind.apply(own)))
                .collect(Collectors.groupingBy(Cause::repeat, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(call -> own.repeatedBy(call.getKey()))
                .orElse(own);
    }

    /** Returns the names of the trials that have shown it. */
    public List<String> trials() {
        return violations.stream()
                .map(one -> one.cause().trial())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns for example {@code shown by 2 trials}. */
    public String extent() {
        int count = trials().size();
        return count == 0 ? "seen outside of the trials" : "shown by " + count + (count == 1 ? " trial" : " trials");
    }
}
