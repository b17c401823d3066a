package io.tidemark.internal.nodes.backends;

import io.tidemark.containers.RequiresEngine;
import io.tidemark.settings.BackendType;

@RequiresEngine
class AbandonedContainersIT extends AbandonedContainersContract {
    AbandonedContainersIT() {
        super(BackendType.CONTAINERS);
    }
}
