package io.tidemark.internal.modules;

import io.tidemark.ServiceSpec;
import io.tidemark.schemas.Schema;
import io.tidemark.security.Security;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Connects annotations with the optional module of the schema registry, which implements this interface.
 *
 * <pre>{@code
 * builder.service(SchemaRegistryProvider.find().spec(List.of(annotation.schemas())));
 * }</pre>
 */
public interface SchemaRegistryProvider {
    /** The name of the registry's class, to recognize a parameter without loading the module. */
    String SERVICE_CLASS = "io.tidemark.registry.SchemaRegistry";

    /**
     * Returns the settings of a registry that starts with some schemas.
     *
     * @throws IllegalArgumentException if a file cannot be read
     */
    ServiceSpec<?> spec(List<Schema> schemas);

    /**
     * Returns the settings of a registry that also has a login, TLS or both.
     *
     * @throws IllegalArgumentException if a file cannot be read, or the registry does not offer this security
     */
    default ServiceSpec<?> spec(List<Schema> schemas, Security security) {
        if (security != Security.NONE) {
            throw new IllegalArgumentException(getClass().getName() + " has no security [" + security + "]");
        }
        return spec(schemas);
    }

    /**
     * Returns the implementation on the class path.
     *
     * @throws IllegalArgumentException if there is none; the message names the dependency
     */
    static SchemaRegistryProvider find() {
        return ServiceLoader.load(SchemaRegistryProvider.class, SchemaRegistryProvider.class.getClassLoader())
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "The schema registry is not on the class path: add the test dependency io.tidemark:tidemark-schema-registry"));
    }
}
