package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.IdKind;

/**
 * What has no bearing on whether an application is correct.
 *
 * @param oldRows the rows that the table of the effects has from earlier days
 * @param workMs the time for one order
 * @param status with which the HTTP service answers a charge
 */
record Surroundings(IdKind ids, Naming names, int oldRows, long workMs, boolean hasEqualAmounts, int status) {
    Surroundings with(Naming other) {
        return new Surroundings(ids, other, oldRows, workMs, hasEqualAmounts, status);
    }

    Surroundings withOldRows(int count) {
        return new Surroundings(ids, names, count, workMs, hasEqualAmounts, status);
    }

    Surroundings withWorkMs(long timeMs) {
        return new Surroundings(ids, names, oldRows, timeMs, hasEqualAmounts, status);
    }
}
