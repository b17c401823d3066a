package io.tidemark.chaos;

import io.tidemark.chaos.schedule.AnyFault;
import io.tidemark.containers.RequiresEngine;
import io.tidemark.containers.RequiresKafkaImage;
import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;

@Tag("backends")
@RequiresEngine
@RequiresKafkaImage
class ApacheKafkaContainersFaultsBackendIT extends AnyFault {
    @Override
    protected BackendType backend() {
        return BackendType.APACHE_KAFKA_CONTAINERS;
    }
}
