package io.tidemark.broker.faults.request;

import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Determines to which of the matching requests a fault is applied. The requests to all nodes of a cluster are counted
 * together, so the fixture has the {@link Count}, and the nodes ask it. Immutable.
 *
 * @param skip how many requests pass first
 * @param most the maximum number of requests that the fault is applied to
 * @param probability the probability for each request, above 0 up to 1
 * @param seed the seed for random choices
 * @param isConditional true if the test decides for each request whether the fault may be applied
 * @param mostOfEachClient the maximum for each client id and API, which each node counts itself; 0 for none
 */
public record Trigger(
        long skip, long most, double probability, long seed, boolean isConditional, int mostOfEachClient) {
    /** Returns the trigger of a fault that is applied to every matching request. */
    public static Trigger always(long seed) {
        return new Trigger(0, Long.MAX_VALUE, 1, seed, false, 0);
    }

    public Trigger skip(long newSkip) {
        return new Trigger(newSkip, most, probability, seed, isConditional, mostOfEachClient);
    }

    public Trigger most(long newMost) {
        return new Trigger(skip, newMost, probability, seed, isConditional, mostOfEachClient);
    }

    public Trigger probability(double newProbability, long newSeed) {
        return new Trigger(skip, most, newProbability, newSeed, isConditional, mostOfEachClient);
    }

    public Trigger conditional() {
        return new Trigger(skip, most, probability, seed, true, mostOfEachClient);
    }

    public Trigger mostOfEachClient(int newMost) {
        return new Trigger(skip, most, probability, seed, isConditional, newMost);
    }

    /** Returns true if the fault is applied to every matching request, so that a node need not ask. */
    public boolean isUnlimited() {
        return skip == 0 && most == Long.MAX_VALUE && probability >= 1 && !isConditional;
    }

    /**
     * Returns a new counter for one fault. It is not thread-safe.
     *
     * @param condition must be true when a request arrives
     */
    public Count count(BooleanSupplier condition) {
        return new Count(condition);
    }

    /** Counts the requests that have matched a fault, and those that it was applied to. */
    public final class Count {
        private final SplittableRandom random = new SplittableRandom(seed);
        private final BooleanSupplier condition;
        private long covered;
        private long triggered;

        private Count(BooleanSupplier condition) {
            this.condition = condition;
        }

        /** Counts a matching request. Returns true if the fault is applied to it. */
        public boolean appliesNext() {
            if (triggered >= most || !condition.getAsBoolean()) {
                return false;
            }
            covered++;
            if (covered <= skip || (probability < 1 && random.nextDouble() >= probability)) {
                return false;
            }
            triggered++;
            return true;
        }
    }

    @Override
    public String toString() {
        String text = "";
        if (skip > 0 && most == 1) {
            text = " on number " + (skip + 1);
        } else {
            text += skip > 0 ? " after " + skip : "";
            text += most == 1 ? " once" : most < Long.MAX_VALUE ? " " + most + " times" : "";
        }
        text += mostOfEachClient > 0 ? " for the first " + mostOfEachClient + " of each client" : "";
        text += probability < 1 ? " with probability " + probability + " by seed " + seed : "";
        return text + (isConditional ? " while a condition holds" : "");
    }
}
