package io.tidemark.internal.nodes.plugins;

import io.tidemark.settings.BackendType;

class InJvmPluginsIT extends PluginContract {
    @Override
    BackendType backend() {
        return BackendType.IN_JVM;
    }
}
