package io.tidemark.internal.nodes.plugins;

import io.tidemark.settings.BackendType;

class InJvmSecurityPluginsIT extends SecurityPluginContract {
    @Override
    BackendType backend() {
        return BackendType.IN_JVM;
    }
}
