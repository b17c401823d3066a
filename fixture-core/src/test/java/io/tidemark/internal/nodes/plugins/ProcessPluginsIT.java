package io.tidemark.internal.nodes.plugins;

import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ProcessPluginsIT extends PluginContract {
    @Override
    BackendType backend() {
        return BackendType.PROCESSES;
    }
}
