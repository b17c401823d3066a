package io.tidemark.internal.nodes.backends;

import io.tidemark.settings.BackendType;

class AbandonedInJvmIT extends AbandonedNodesContract {
    AbandonedInJvmIT() {
        super(BackendType.IN_JVM);
    }
}
