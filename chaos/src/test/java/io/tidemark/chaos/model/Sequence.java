package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Operation.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A cluster and calls on it. A call that the model does not allow at its turn is skipped, so every part of a sequence is one too. */
record Sequence(long seed, Shape shape, List<Call> calls) {
    /** @param seed chooses the arguments, and the order of the checks after the call */
    record Call(Operation operation, long seed) {}

    static Sequence draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape = Shape.draw(random);
        List<Operation> weighted = weighted(phase -> !phase.isOfApplications());
        List<Call> calls = new ArrayList<>();
        for (int rounds = random.nextInt(1, 3); rounds > 0; rounds--) {
            // Most work needs a cluster that serves, so a round begins with it, and often ends with a heal.
            for (Phase phase : List.of(Phase.WORK, Phase.FAULT, Phase.RECOVERY)) {
                List<Operation> ofPhase = weighted(phase::equals);
                for (int count = phase == Phase.RECOVERY ? 1 : random.nextInt(1, 5); count > 0; count--) {
                    List<Operation> choice = random.nextInt(5) == 0 ? weighted : ofPhase;
                    calls.add(oneOf(choice, random));
                }
            }
        }
        return new Sequence(seed, shape, calls);
    }

    /** Draws applications, their input and their faults, and some work on other topics, which must not matter to them. */
    static Sequence drawWithApplications(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape = Shape.drawForApplications(random);
        List<Operation> background = new ArrayList<>(weighted(Phase.BACKGROUND::equals));
        background.addAll(List.of(Operation.WRITE, Operation.COMMIT_OFFSET));
        List<Call> calls = new ArrayList<>();
        if (random.nextInt(4) == 0) {
            calls.add(oneOf(weighted(Phase.INPUT::equals), random));
        }
        calls.add(oneOf(weighted(Phase.START::equals), random));
        for (int rounds = random.nextInt(1, 3); rounds > 0; rounds--) {
            if (random.nextInt(2) > 0) {
                calls.add(oneOf(background, random));
            }
            for (Phase phase : List.of(Phase.INPUT, Phase.PROGRESS)) {
                for (int count = random.nextInt(1, 3); count > 0; count--) {
                    calls.add(oneOf(weighted(phase::equals), random));
                }
            }
            if (random.nextInt(4) > 0) {
                calls.add(oneOf(weighted(Phase.DISTURBANCE::equals), random));
                calls.add(oneOf(weighted(Phase.PROGRESS::equals), random));
            }
        }
        calls.add(new Call(Operation.CATCH_UP, random.nextLong()));
        return new Sequence(seed, shape, calls);
    }

    private static List<Operation> weighted(Predicate<Phase> phases) {
        return Stream.of(Operation.values())
                .filter(operation -> phases.test(operation.phase()))
                .flatMap(operation -> Collections.nCopies(operation.weight(), operation).stream())
                .toList();
    }

    private static Call oneOf(List<Operation> choice, SplittableRandom random) {
        return new Call(choice.get(random.nextInt(choice.size())), random.nextLong());
    }

    /** Returns the smallest sequence found that still fails, after at most {@code mostRuns} tests of smaller ones. */
    Sequence shrink(Predicate<Sequence> fails, int mostRuns) {
        Sequence smallest = this;
        int runs = 0;
        for (int size = Math.max(1, calls.size() / 2); size > 0; size /= 2) {
            for (int end = smallest.calls.size(); end > 0 && runs < mostRuns; end -= size, runs++) {
                List<Call> fewer = new ArrayList<>(smallest.calls);
                fewer.subList(Math.max(0, end - size), end).clear();
                Sequence candidate = new Sequence(seed, shape, fewer);
                smallest = fails.test(candidate) ? candidate : smallest;
            }
        }
        for (int next = 0; next < smallest.shape.simpler().size() && runs < mostRuns; runs++) {
            Sequence candidate = new Sequence(seed, smallest.shape.simpler().get(next), smallest.calls);
            if (fails.test(candidate)) {
                smallest = candidate;
            } else {
                next++;
            }
        }
        return smallest;
    }
}
