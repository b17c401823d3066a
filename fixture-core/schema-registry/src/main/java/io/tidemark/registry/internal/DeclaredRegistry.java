package io.tidemark.registry.internal;

import io.tidemark.ServiceSpec;
import io.tidemark.internal.modules.SchemaRegistryProvider;
import io.tidemark.registry.RegistrySpec;
import io.tidemark.registry.SchemaRegistry;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.schemas.Schema;
import io.tidemark.security.Security;
import java.util.List;

/**
 * Turns the annotations of a test into the settings of a registry. The fixture finds this class on the class path.
 *
 * <pre>{@code
 * @KafkaCluster(schemaRegistry = true)
 * }</pre>
 */
public final class DeclaredRegistry implements SchemaRegistryProvider {
    @Override
    public RegistrySpec spec(List<Schema> schemas) {
        RegistrySpec spec = SchemaRegistry.spec();
        for (Schema schema : schemas) {
            SchemaSource source = SchemaSource.file(schema.file());
            for (String reference : schema.references()) {
                String[] parts = reference.split("=", 2);
                if (parts.length < 2) {
                    throw new IllegalArgumentException("@Schema of [" + schema.file() + "] has the reference ["
                            + reference + "]: write [name=subject], for example [shop.Address=address]");
                }
                source = source.withReference(parts[0].strip(), parts[1].strip(), SchemaReference.LATEST);
            }
            spec = spec.schema(schema.subject(), source);
        }
        return spec;
    }

    @Override
    public ServiceSpec<SchemaRegistry> spec(List<Schema> schemas, Security security) {
        return security == Security.NONE ? spec(schemas) : spec(schemas).security(security);
    }
}
