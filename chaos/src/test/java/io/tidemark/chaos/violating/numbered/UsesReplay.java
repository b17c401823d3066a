package io.tidemark.chaos.violating.numbered;

import io.tidemark.chaos.violating.replay.UsesNumbered;

/** Violates the table of parts on purpose. */
public record UsesReplay(UsesNumbered other) {}
