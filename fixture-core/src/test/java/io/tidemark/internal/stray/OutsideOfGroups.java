package io.tidemark.internal.stray;

/** Is in no group on purpose, for {@code FixtureCoreRulesTest}. */
public record OutsideOfGroups() {}
