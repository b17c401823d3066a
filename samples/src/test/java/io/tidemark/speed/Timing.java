package io.tidemark.speed;

import java.io.Serializable;

/**
 * The median time of a feature at one size.
 *
 * @param byHandMs the time of a plain client for the same job; NaN if it cannot do it
 * @param mostRatio the share of that time which the feature aims at; NaN if it has no such aim
 */
record Timing(String feature, int size, double ms, double byHandMs, double mostRatio) implements Serializable {
    /** Shorter times count for no aim. */
    static final double LEAST_MS = 5;

    boolean counts() {
        return ms >= LEAST_MS;
    }

    double ratio() {
        return ms / byHandMs;
    }

    /** Returns how many times as long the feature has taken as at a smaller size. */
    double growthFrom(Timing smaller) {
        return ms / Math.max(smaller.ms, LEAST_MS);
    }
}
