package io.tidemark.chaos.violating.replay;

import io.tidemark.chaos.violating.numbered.UsesReplay;

/** Violates the table of parts on purpose. */
public record UsesNumbered(UsesReplay other) {}
