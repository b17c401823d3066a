package io.tidemark.chaos.violating.internal.numbered;

import io.tidemark.chaos.violating.internal.replay.UsesNumbered;

/** Violates the table of parts on purpose. */
public record UsesReplay(UsesNumbered other) {}
