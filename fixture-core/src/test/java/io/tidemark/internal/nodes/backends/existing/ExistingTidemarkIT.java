package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.settings.BackendType;

/** Connects to a running cluster of Tidemark. */
class ExistingTidemarkIT extends ExistingClusterContract {
    ExistingTidemarkIT() {
        super(BackendType.IN_JVM);
    }
}
