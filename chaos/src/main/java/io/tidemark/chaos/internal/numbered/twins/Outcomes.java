package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Policy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that each input has one outcome at a moment: it is done, or it is rejected or set aside without its effects. */
final class Outcomes {
    private final Model model;
    private final Policy policy;
    private final Snapshot now;
    final List<Deviation> deviations = new ArrayList<>();
    /** The inputs that must add nothing to the totals. */
    final Set<Long> undone = new HashSet<>();
    /** The place of each input that was set aside without its effects. */
    final Map<Long, String> setAside = new TreeMap<>();

    /**
     * @param ofTwins how these inputs differ from their twins
     * @param answers the places that were written when the only faults had been kills
     */
    Outcomes(
            Model model,
            Policy policy,
            Snapshot now,
            List<Sample> samples,
            List<Deviation> ofTwins,
            Set<String> answers) {
        this.model = model;
        this.policy = policy;
        this.now = now;
        Map<Long, List<Deviation>> byInput = ofTwins.stream().collect(Collectors.groupingBy(Deviation::number));
        Map<Long, List<Detour>> detours = Detour.all(model, now, answers);
        for (Sample sample : samples) {
            List<Deviation> own = byInput.getOrDefault(sample.number(), List.of());
            List<Detour> taken = detours.getOrDefault(sample.number(), List.of());
            if (sample.isDue() && model.hasTwin(sample) && !(own.isEmpty() && taken.isEmpty())) {
                judge(sample, own, taken);
            } else {
                deviations.addAll(own);
            }
        }
    }

    private void judge(Sample sample, List<Deviation> own, List<Detour> detours) {
        Set<String> expected = model.rules().stream()
                .filter(rule -> !model.isSecondary(rule.place())
                        || new Doubts(rule.place()).ofPlace().isEmpty())
                .filter(rule -> rule.inputs()
                        .filter(inputs -> inputs.expects(sample, now.samples()))
                        .isPresent())
                .map(rule -> rule.place().name())
                .collect(Collectors.toCollection(TreeSet::new));
        if (LastValues.singleIn(now).equals(Optional.of(sample))) {
            expected.addAll(model.lastValues().keySet());
        }
        Set<String> reached = new TreeSet<>(expected);
        own.stream()
                .filter(one -> one.damage() == Damage.LOST && one.evidence().isEmpty())
                .forEach(one -> reached.remove(one.place().name()));
        detours.stream()
                .filter(Detour::isOnTheWay)
                .forEach(detour -> deviations.add(detour.deviation(sample, detour.onTheWay())));
        Optional<Detour> exit =
                detours.stream().filter(detour -> !detour.isOnTheWay()).max(Comparator.comparing(Detour::carriesInput));
        boolean isDone = !expected.isEmpty()
                && own.stream().noneMatch(one -> expected.contains(one.place().name()) && one.isUnfinished())
                && !mayHaveOnlyTried(expected);
        if (exit.isEmpty()) {
            judgeReply(sample, own, expected, reached);
        } else if (isDone) {
            detours.stream()
                    .filter(detour -> !detour.isOnTheWay())
                    .forEach(detour -> deviations.add(detour.deviation(sample, besideEffects(detour, expected))));
            deviations.addAll(own);
        } else if (reached.isEmpty() && exit.get().carriesInput()) {
            setAside.put(sample.number(), exit.get().place().name());
            undone.add(sample.number());
            // If other inputs go there without a fault, its twin has no effect there.
            own.stream()
                    .filter(one -> one.damage() != Damage.LOST
                            && !one.place().name().equals(exit.get().place().name()))
                    .forEach(deviations::add);
        } else {
            Doubt doubt = reached.isEmpty()
                    ? exit.get().withoutInput()
                    : exit.get().besidePart(reached, mayBeOfAttempts(reached));
            deviations.add(exit.get().deviation(sample, doubt));
            excuse(sample, own, doubt.asNoise(exit.get().excusesLoss()));
            if (!doubt.convicts(policy)) {
                setAside.put(sample.number(), exit.get().place().name());
            }
        }
    }

    /** If later input has overwritten an effect, it is not known whether the input had it. So its line names only those that are left. */
    private Doubt besideEffects(Detour detour, Set<String> places) {
        boolean mayLackOne = !model.hasTotals()
                && model.rules().stream()
                        .anyMatch(rule -> rule.isOverwritten()
                                && !places.contains(rule.place().name()));
        return mayLackOne ? detour.besideRemaining(places) : detour.besideEffects();
    }

    /** Returns true if these effects do not show that an input is done: its real ones may be in a total, or overwritten. */
    private boolean mayHaveOnlyTried(Set<String> places) {
        return model.hasUntracedEffects()
                && mayBeOfAttempts(places)
                && places.stream().flatMap(name -> model.ruleOf(name).stream()).noneMatch(Rule::isOverwritten);
    }

    private boolean mayBeOfAttempts(Set<String> places) {
        return Collections.disjoint(places, model.lastValues().keySet())
                && places.stream()
                        .flatMap(name -> model.ruleOf(name).stream())
                        .allMatch(rule -> new Doubts(rule.place()).mayBeOfAttempts());
    }

    /** A repeat is wrong with any outcome. */
    private void excuse(Sample sample, List<Deviation> own, Doubt doubt) {
        own.forEach(one -> deviations.add(
                one.isUnfinished() && new Doubts(one.place()).ofPlace().isEmpty() ? one.with(doubt) : one));
        // What it lacks in a total is the same difference. A line for that total would allow every wrong sum.
        undone.add(sample.number());
    }

    /** An input may be rejected with another content of its usual reply, if it has left nothing else or only a part. */
    private void judgeReply(Sample sample, List<Deviation> own, Set<String> expected, Set<String> reached) {
        List<Deviation> replies = own.stream()
                .filter(one -> one.damage() == Damage.UNEXPECTED && !one.mayBeNoise())
                .toList();
        String place = replies.isEmpty() ? "" : replies.getFirst().place().name();
        List<Effect> effects = model.ruleOf(place)
                .flatMap(Rule::inputs)
                .map(inputs -> inputs.byInput(replies.getFirst().place()).getOrDefault(sample.number(), List.of()))
                .orElse(List.of());
        Optional<String> failure = replies.stream()
                .filter(one -> one.isOfContent() && one.place().name().equals(place))
                .flatMap(one -> effects.stream()
                        .flatMap(effect -> effect.valuesAt(one.field()).stream())
                        .filter(Doubts::isWordOfFailure)
                        .map(value -> " with " + one.field() + " " + value))
                .findFirst();
        boolean lacksOthers = expected.stream().anyMatch(other -> !other.equals(place));
        boolean hasOneAnswer = effects.stream()
                        .map(effect -> replies.stream()
                                .map(one -> effect.valuesAt(one.field()))
                                .toList())
                        .distinct()
                        .count()
                == 1;
        Set<String> part = new TreeSet<>(reached);
        part.remove(place);

        boolean mayBeRejected = part.isEmpty()
                ? failure.isPresent() || lacksOthers
                : failure.isPresent() && (!reached.containsAll(expected) || model.hasUntracedEffects());
        if (!hasOneAnswer || !mayBeRejected) {
            deviations.addAll(own);
            return;
        }
        String rejected = "an input that is rejected in " + place + failure.orElse("");
        Doubt doubt = part.isEmpty()
                ? new Doubt(
                        rejected,
                        "May the application reject an input after a fault, so that it has this answer and no other effect?",
                        true,
                        false)
                : new Doubt(
                        rejected + " and has effects only in " + String.join(", ", part),
                        "May the application reject an input after a fault, and leave these effects of it?",
                        mayBeOfAttempts(part),
                        false);
        excuse(sample, own.stream().filter(one -> !replies.contains(one)).toList(), doubt);
        replies.forEach(one -> deviations.add(one.place().name().equals(place) ? one.with(doubt) : one));
    }
}
