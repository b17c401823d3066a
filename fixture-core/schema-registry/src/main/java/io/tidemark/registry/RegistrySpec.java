package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.ServiceSpec;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.security.Security;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The settings of a schema registry. Immutable: each method returns new settings.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().service(SchemaRegistry.spec().compatibility(Compatibility.FULL)).start();
 * }</pre>
 *
 * @param schemas the subjects and schemas to register at the start and after a reset, in order
 */
@ApiStatus.Stable
public record RegistrySpec(
        InetSocketAddress address,
        Compatibility compatibility,
        boolean usesPlain409,
        List<Map.Entry<String, SchemaSource>> schemas)
        implements ServiceSpec<SchemaRegistry> {
    public RegistrySpec {
        schemas = List.copyOf(schemas);
    }

    /** Sets the address at which the registry listens. The default is 127.0.0.1 with 0 for any free port. */
    public RegistrySpec address(String host, int port) {
        return new RegistrySpec(new InetSocketAddress(host, port), compatibility, usesPlain409, schemas);
    }

    /** Sets the level that applies until a client sets another one. The default is BACKWARD. */
    public RegistrySpec compatibility(Compatibility level) {
        return new RegistrySpec(address, level, usesPlain409, schemas);
    }

    /**
     * Behaves like Confluent's registry before 8.0.4: it reports an incompatible schema with the {@code error_code} 409
     * instead of 40901, and refuses an invalid default in Avro only with {@code normalize=true}. Otherwise the registry
     * refuses every new Avro schema with an invalid default, with the code 42201, as Confluent's does since 8.2.
     */
    public RegistrySpec plain409() {
        return new RegistrySpec(address, compatibility, true, schemas);
    }

    /** Adds a schema. The start fails with a {@code RegistryException} if it is invalid or incompatible. */
    public RegistrySpec schema(String subject, SchemaSource schema) {
        List<Map.Entry<String, SchemaSource>> all = new ArrayList<>(schemas);
        all.add(Map.entry(subject, schema));
        return new RegistrySpec(address, compatibility, usesPlain409, all);
    }

    /**
     * Adds a login, TLS or both, whatever the security of the cluster is. {@code PLAIN} stands for HTTP's basic login,
     * {@code OAUTHBEARER} for fixed bearer tokens, and {@code OAUTHBEARER_SIGNED} for the tokens of the cluster's OAuth
     * server. Call it after the other methods.
     *
     * @throws IllegalArgumentException for SCRAM and mutual TLS
     */
    public SecuredRegistrySpec security(Security security) {
        return new SecuredRegistrySpec(this, security, Map.of());
    }

    @Override
    public SchemaRegistry start(Cluster cluster) {
        return new SchemaRegistry(cluster, this, RegistrySecurity.NONE);
    }
}
