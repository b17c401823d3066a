package io.tidemark.chaos;

import io.tidemark.chaos.schedule.AnyFault;
import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("backends")
class ProcessFaultsBackendIT extends AnyFault {
    @Override
    protected BackendType backend() {
        return BackendType.PROCESSES;
    }
}
