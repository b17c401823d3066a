package io.tidemark.internal.nodes.backends;

import io.tidemark.internal.nodes.backends.process.ProcessBackend;

class ProcessBackendIT extends BackendContract {
    @Override
    NodeRunner backend() {
        return new ProcessBackend();
    }
}
