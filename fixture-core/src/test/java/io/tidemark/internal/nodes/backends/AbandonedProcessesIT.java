package io.tidemark.internal.nodes.backends;

import io.tidemark.settings.BackendType;

class AbandonedProcessesIT extends AbandonedNodesContract {
    AbandonedProcessesIT() {
        super(BackendType.PROCESSES);
    }
}
