package io.tidemark.chaos.violating.internal.replay;

import io.tidemark.chaos.violating.internal.numbered.UsesReplay;

/** Violates the table of parts on purpose. */
public record UsesNumbered(UsesReplay other) {}
