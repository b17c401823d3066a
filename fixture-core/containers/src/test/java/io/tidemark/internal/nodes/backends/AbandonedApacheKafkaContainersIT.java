package io.tidemark.internal.nodes.backends;

import io.tidemark.containers.RequiresEngine;
import io.tidemark.containers.RequiresKafkaImage;
import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("backends")
@RequiresEngine
@RequiresKafkaImage
class AbandonedApacheKafkaContainersIT extends AbandonedContainersContract {
    AbandonedApacheKafkaContainersIT() {
        super(BackendType.APACHE_KAFKA_CONTAINERS);
    }
}
