package io.tidemark.chaos.model;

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
        List<Operation> weighted = Stream.of(Operation.values())
                .flatMap(operation -> Collections.nCopies(operation.weight(), operation).stream())
                .toList();
        List<Call> calls = new ArrayList<>();
        for (int rounds = random.nextInt(1, 3); rounds > 0; rounds--) {
            // Most work needs a cluster that serves, so a round begins with it, and often ends with a heal.
            for (Operation.Phase phase : Operation.Phase.values()) {
                List<Operation> ofPhase = weighted.stream()
                        .filter(operation -> operation.phase() == phase)
                        .toList();
                for (int count = phase == Operation.Phase.RECOVERY ? 1 : random.nextInt(1, 5); count > 0; count--) {
                    List<Operation> choice = random.nextInt(5) == 0 ? weighted : ofPhase;
                    calls.add(new Call(choice.get(random.nextInt(choice.size())), random.nextLong()));
                }
            }
        }
        return new Sequence(seed, shape, calls);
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
