package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.settings.BackendType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Connects to a running cluster of Apache Kafka. */
@Tag("slow")
@Isolated("the start of four processes keeps two cores busy")
class ExistingApacheKafkaIT extends ExistingClusterContract {
    ExistingApacheKafkaIT() {
        super(BackendType.APACHE_KAFKA);
    }
}
