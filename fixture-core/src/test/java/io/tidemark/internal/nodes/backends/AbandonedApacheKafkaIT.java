package io.tidemark.internal.nodes.backends;

import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("long")
class AbandonedApacheKafkaIT extends AbandonedNodesContract {
    AbandonedApacheKafkaIT() {
        super(BackendType.APACHE_KAFKA);
    }
}
