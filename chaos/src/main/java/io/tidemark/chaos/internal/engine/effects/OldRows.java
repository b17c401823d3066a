package io.tidemark.chaos.internal.engine.effects;

import java.math.BigDecimal;
import java.util.Map;

/**
 * The rows of a large table that are as they were when it was first read. A row that changes leaves them and becomes an effect,
 * so the count and the sums of the whole table stay exact.
 *
 * @param sums by column: the sum of its numbers, or of its dates and times in seconds since 1970
 */
public record OldRows(long count, Map<String, BigDecimal> sums) {
    public static final OldRows NONE = new OldRows(0, Map.of());
}
