package io.tidemark.internal.nodes.plugins;

import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("long")
class ProcessSecurityPluginsIT extends SecurityPluginContract {
    @Override
    BackendType backend() {
        return BackendType.PROCESSES;
    }
}
