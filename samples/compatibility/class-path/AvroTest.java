import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.registry.SchemaRegistry;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import org.apache.avro.SchemaBuilder;
import org.junit.jupiter.api.Test;

class AvroTest {
    @Test
    void avroAndTheRegistryEachUseTheirJackson() {
        String schema = SchemaBuilder.record("Order")
                .fields()
                .optionalInt("amount")
                .endRecord()
                .toString();
        try (Cluster cluster = Cluster.builder().start();
                SchemaRegistry registry = SchemaRegistry.spec().start(cluster)) {
            registry.subject("orders-value").register(SchemaSource.of(SchemaType.AVRO, schema));

            assertThat(registry.subjects()).containsExactly("orders-value");
        }
    }
}
