package io.tidemark.internal.nodes.backends;

class InProcessBackendIT extends BackendContract {
    @Override
    NodeRunner backend() {
        return new InProcessBackend();
    }
}
