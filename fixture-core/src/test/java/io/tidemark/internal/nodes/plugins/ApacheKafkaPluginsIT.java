package io.tidemark.internal.nodes.plugins;

import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("the start of a process of Apache Kafka keeps two cores busy")
class ApacheKafkaPluginsIT extends PluginContract {
    @Override
    BackendType backend() {
        return BackendType.APACHE_KAFKA;
    }
}
