package io.tidemark.internal.nodes.backends;

import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ProcessSecurityIT extends SecurityContract {
    @Override
    protected BackendType backend() {
        return BackendType.PROCESSES;
    }
}
