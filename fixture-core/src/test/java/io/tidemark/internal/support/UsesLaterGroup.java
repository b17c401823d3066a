package io.tidemark.internal.support;

import io.tidemark.internal.nodes.backends.NodeRunner;

/** Breaks the order of the groups on purpose, for {@code FixtureCoreRulesTest}. */
public record UsesLaterGroup(NodeRunner runner) {}
