package io.tidemark.internal.nodes.backends;

class InProcessBackendIT extends BackendContract {
    @Override
    Backend backend() {
        return new InProcessBackend();
    }
}
