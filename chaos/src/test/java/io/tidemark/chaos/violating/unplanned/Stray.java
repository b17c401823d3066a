package io.tidemark.chaos.violating.unplanned;

/** Is in no part, on purpose. */
public record Stray() {}
