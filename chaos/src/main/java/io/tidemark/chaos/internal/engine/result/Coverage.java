package io.tidemark.chaos.internal.engine.result;

import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Collects what a run has tried, what it has not, and after which trial each finding appeared. */
public final class Coverage {
    private final List<TrialResult> trials = new ArrayList<>();
    private final Set<Gap> gaps = new LinkedHashSet<>();
    private final Set<String> suspicions = new LinkedHashSet<>();
    private final List<String> setAside = new ArrayList<>();
    private final List<String> compared = new ArrayList<>();
    private final Map<List<Object>, Cause> causes = new HashMap<>();
    private final Map<String, Question> questions = new LinkedHashMap<>();
    /** For each difference, the index of the trial that has shown it, by the number of the input. */
    private final Map<String, Map<Long, Integer>> shownIn = new HashMap<>();

    private final Map<String, String> cures = new HashMap<>();
    private final Map<Target, Guarantee> places = new HashMap<>();
    private final Map<FaultKind, Extent> extents = new EnumMap<>(FaultKind.class);
    private final Policy policy;
    private boolean hasBlamed;
    private boolean hasFaultAtWork;

    public Coverage() {
        this(Policy.ALLOWS_NOTHING);
    }

    public Coverage(Policy policy) {
        this.policy = policy;
    }

    /** Says that a fault of the test's own script has hit the application at work. */
    public void onFaultAtWork() {
        hasFaultAtWork = true;
    }

    public boolean hasFaultAtWork() {
        return hasFaultAtWork;
    }

    /** Says that the trial which is added next has shown a difference, unless an earlier one has for the same input. */
    public void notice(String difference, long number) {
        shownIn.computeIfAbsent(difference, first -> new HashMap<>()).putIfAbsent(number, trials.size());
    }

    /** Says what mends a difference, in case the answer to its question is no. */
    public void advise(String difference, String cure) {
        cures.put(difference, "; usual cure if it does harm: " + cure);
    }

    /** Records an open question, unless the test has answered it. */
    public void ask(Question question) {
        if (policy.allows(question.difference())) {
            notChecked(question.difference(), "allowed by the test");
        } else {
            List<Integer> showing = shownIn.getOrDefault(question.difference(), Map.of()).values().stream()
                    .filter(index -> index < trials.size())
                    .sorted()
                    .toList();
            showing.forEach(this::markQuestioned);
            String when = showing.stream()
                    .limit(1)
                    .map(trials::get)
                    .filter(TrialResult::wasInjected)
                    .map(trial -> "; it appeared after: " + trial.story())
                    .collect(Collectors.joining());
            questions.putIfAbsent(
                    question.difference(),
                    new Question(
                            question.difference(),
                            question.seen() + when + cures.getOrDefault(question.difference(), ""),
                            question.text()));
        }
    }

    private void markQuestioned(int index) {
        TrialResult trial = trials.get(index);
        if (trial.outcome() == TrialResult.Outcome.SURVIVED) {
            trials.set(index, trial.with(TrialResult.Outcome.QUESTIONED, trial.story()));
        }
    }

    public Policy policy() {
        return policy;
    }

    public boolean allows(String difference) {
        return policy.allows(difference);
    }

    public void add(TrialResult trial) {
        trials.add(trial);
        if (!trial.wasInjected() && trial.outcome() != TrialResult.Outcome.NOT_NEEDED) {
            notTried(trial.name(), trial.story());
        }
    }

    public void suspect(String what) {
        suspicions.add(what);
    }

    public void setAside(String what) {
        setAside.add(what);
    }

    /** Records what a check without a description has found to compare. */
    public void compared(String what) {
        compared.add(what);
    }

    /** Gives a place its row in the table. */
    public void compared(Target place, boolean allowsRepeats) {
        places.merge(place, allowsRepeats ? Guarantee.AT_LEAST_ONCE : Guarantee.EXACTLY_ONCE, Guarantee::or);
    }

    public void tried(FaultKind kind, Extent extent) {
        extents.put(kind, extent);
    }

    public void notTried(String what, String why) {
        gaps.add(new Gap(Gap.Kind.NOT_TRIED, what, why));
    }

    /** Records something because of which the verdict cannot hold. */
    public void notShown(String why) {
        gaps.add(new Gap(Gap.Kind.NOT_SHOWN, "", why));
    }

    /** Records that an instance has ended by itself after a fault. */
    public void ended(String what, String error) {
        gaps.add(new Gap(Gap.Kind.ENDED, what, error));
    }

    /** Records repeats that the test allows, and that the application could avoid. */
    public void repeated(String what) {
        gaps.add(new Gap(Gap.Kind.REPEATED, what));
    }

    public void notChecked(String what, String why) {
        gaps.add(new Gap(Gap.Kind.NOT_CHECKED, what, why));
    }

    /** Records a topic whose writes need no comparison and no question. */
    public void internalTopic(String topic) {
        notChecked(
                topic,
                "these are internal topics of Kafka Streams or Connect. What the application writes from them to other places is compared");
    }

    public void unknown(String outcome) {
        gaps.add(new Gap(Gap.Kind.UNKNOWN_OUTCOME, "", outcome));
    }

    /** Records what led to a violation, unless it was seen earlier. */
    public void blame(Violation violation, Supplier<Cause> cause) {
        Cause known = cause.get();
        hasBlamed = true;
        // One fault may harm an input in a table and in a topic, and each has its own cure.
        if (causes.computeIfAbsent(violation.identity(), first -> known).when().equals(known.when())
                && violation.isOfOneInput()) {
            causes.putIfAbsent(inPlace(violation), known);
        }
    }

    private static List<Object> inPlace(Violation one) {
        return List.of(one.number(), one.damage(), one.topic(), one.traits());
    }

    public Optional<Cause> causeOf(Violation violation) {
        return Optional.ofNullable(causes.getOrDefault(inPlace(violation), causes.get(violation.identity())));
    }

    /** Lets a total that goes wrong again get another cause. */
    public void forget(Violation total) {
        causes.remove(total.identity());
    }

    /** Moves a trial behind all others so far, so that a finding which they share is told by another one. */
    public void rankLast(String name) {
        List<TrialResult> moved =
                trials.stream().filter(trial -> trial.name().equals(name)).toList();
        trials.removeAll(moved);
        trials.addAll(moved);
    }

    /** Says that all which a trial seemed to have lost has come. */
    public void cameLate(String name) {
        trials.replaceAll(trial -> trial.name().equals(name) && trial.outcome() == TrialResult.Outcome.HARMED
                ? trial.with(TrialResult.Outcome.LATE, trial.story())
                : trial);
    }

    /** Returns true if a trial has shown something that is a question, or that the test has allowed. */
    public boolean hasDoubts() {
        return !shownIn.isEmpty() || !questions.isEmpty();
    }

    public List<TrialResult> trials() {
        return List.copyOf(trials);
    }

    /** Returns the report of a run that has not ended. */
    public Report soFar(List<Violation> violations) {
        String note =
                "This run has not come to its end. There may be further causes, and missing output may have come later.";
        return new Report(
                note,
                violations,
                trials(),
                List.of(new Gap(Gap.Kind.NOT_CHECKED, "the further trials", note)),
                Scope.NONE);
    }

    public Report report(String title, int kills, int killsAtWork, List<Violation> violations) {
        // A place that only a fault has written has a row too.
        violations.forEach(one -> compared(one.target(), false));
        if (hasBlamed && violations.isEmpty()) {
            notShown(
                    "the faults had to end early, because some output came only when the application was stopped. If the"
                            + " application or the machine is slow, raise patience(duration). If the application holds output"
                            + " back until more input comes, let it also write by a timer");
        }
        List<TrialResult> atOutput = trials.stream()
                .filter(trial -> trial.label().weight() == TrialResult.Weight.AT_OUTPUT
                        && trial.outcome() != TrialResult.Outcome.NOT_NEEDED)
                .toList();
        if (!atOutput.isEmpty() && atOutput.stream().noneMatch(TrialResult::wasInjected)) {
            notShown("no fault could be injected at a request that writes the output."
                    + " The first attempt failed for this reason: "
                    + atOutput.getFirst().story());
        }
        // A finding shows that the application was put to the test.
        List<Gap> left = gaps.stream()
                .filter(gap -> violations.isEmpty() || gap.kind() != Gap.Kind.NOT_SHOWN)
                .toList();
        return new Report(
                title,
                kills,
                killsAtWork,
                hasFaultAtWork,
                List.copyOf(violations),
                List.copyOf(trials),
                left,
                List.copyOf(compared),
                List.copyOf(setAside),
                List.copyOf(suspicions),
                List.copyOf(questions.values()),
                scope(),
                "");
    }

    /** Returns the table of a run with trials. A question or a gap belongs to no single place, so it takes the guarantee from all. */
    private Scope scope() {
        boolean isOpen = !questions.isEmpty()
                || gaps.stream().anyMatch(gap -> gap.kind() == Gap.Kind.NOT_SHOWN)
                || trials.stream().noneMatch(TrialResult::hasDisturbed)
                || trials.stream()
                        .anyMatch(trial -> trial.outcome() == TrialResult.Outcome.LATE
                                || trial.outcome() == TrialResult.Outcome.UNDECIDED);
        Guarantee atBest =
                isOpen ? Guarantee.NOT_SEEN : setAside.isEmpty() ? Guarantee.EXACTLY_ONCE : Guarantee.DEAD_LETTER;
        Map<Target, Guarantee> rows = new TreeMap<>(places);
        rows.replaceAll((place, allowed) -> allowed.or(atBest));
        return Extent.haveNoFaults(extents.values()) ? Scope.NONE : new Scope(rows, Map.copyOf(extents), Map.of());
    }
}
