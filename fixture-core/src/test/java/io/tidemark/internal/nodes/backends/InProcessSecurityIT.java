package io.tidemark.internal.nodes.backends;

import io.tidemark.settings.BackendType;

class InProcessSecurityIT extends SecurityContract {
    @Override
    protected BackendType backend() {
        return BackendType.IN_JVM;
    }
}
