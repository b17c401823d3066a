package io.tidemark.nearmiss;

/**
 * Something that went well only by luck.
 *
 * @param position tells the second run where to act; its meaning depends on the risk
 */
public record NearMiss(Risk risk, long position, String description) {}
