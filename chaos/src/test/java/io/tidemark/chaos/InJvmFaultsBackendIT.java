package io.tidemark.chaos;

import io.tidemark.chaos.schedule.AnyFault;
import io.tidemark.settings.BackendType;

class InJvmFaultsBackendIT extends AnyFault {
    @Override
    protected BackendType backend() {
        return BackendType.IN_JVM;
    }
}
