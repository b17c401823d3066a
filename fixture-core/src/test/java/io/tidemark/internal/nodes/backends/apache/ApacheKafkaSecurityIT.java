package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.internal.nodes.backends.SecurityContract;
import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated("the start of a process of Apache Kafka keeps two cores busy")
class ApacheKafkaSecurityIT extends SecurityContract {
    @Override
    protected BackendType backend() {
        return BackendType.APACHE_KAFKA;
    }
}
