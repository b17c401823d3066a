package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.FaultyService;
import io.tidemark.ServiceFault;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.modules.RegistryAccess;
import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.Registration;
import io.tidemark.registry.internal.store.RegistryState;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.SubjectName;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryException;
import io.tidemark.state.ReplicaRecord;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A schema registry for Avro, JSON Schema and Protobuf that runs in this JVM, beside a cluster on any backend. It serves
 * Confluent's REST API, and the calls of Apicurio's serdes. Its faults affect only HTTP requests, not these methods.
 *
 * <pre>{@code
 * @Test
 * @KafkaCluster(schemas = @Schema(subject = "orders-value", file = "released/order.avsc"))
 * void changeIsSafe(SchemaRegistry registry) {
 *     assertThat(registry.subject("orders-value")).keepsConsumersWorkingWith(SchemaSource.file("order.avsc"));
 * }
 * }</pre>
 */
@ApiStatus.Stable
public final class SchemaRegistry implements FaultyService<RegistryFaults> {
    private final RegistrySpec spec;
    private final RegistrySecurity security;
    private final TopicLog log;
    private final SchemaStore store;
    private final RegistryServer server;

    SchemaRegistry(Cluster cluster, RegistrySpec spec, RegistrySecurity security) {
        if (cluster.services().find(SchemaRegistry.class).isPresent()) {
            throw new IllegalArgumentException(
                    cluster + " already has a schema registry, and two would give out the same ids; declare only one");
        }
        this.spec = spec;
        this.security = security;
        this.log = TopicLog.of(cluster);
        this.store = new SchemaStore(log, spec.compatibility(), !spec.usesPlain409());
        loadDeclared();
        this.server = new RegistryServer(
                spec.address(), store, cluster.clusterId(), spec.usesPlain409(), security.login(), security.tls());
        RegistryAccess.of(cluster).offer(new ForAssertions(store, server));
    }

    private record ForAssertions(SchemaStore store, RegistryServer server) implements RegistryAccess.Registry {
        @Override
        public ReplicaRecord interpret(String topic, ReplicaRecord record) {
            return new RecordDecoder(store, topic, record, server.hasApicurioClients(), true).decode();
        }

        @Override
        public Optional<String> interpret(String topic, ReplicaRecord record, boolean isKey) {
            return new RecordDecoder(store, topic, record, server.hasApicurioClients(), true).jsonOf(isKey);
        }

        @Override
        public Map<String, String> readerConfig() {
            return server.readerConfig();
        }
    }

    /** Returns the default settings, for {@link Cluster.Builder#service}. */
    public static RegistrySpec spec() {
        return new RegistrySpec(new InetSocketAddress("127.0.0.1", 0), Compatibility.BACKWARD, false, List.of());
    }

    private void loadDeclared() {
        log.createIfMissing();
        store.load();
        spec.schemas().forEach(declared -> {
            try {
                store.register(SubjectName.of(declared.getKey()).toString(), declared.getValue(), Registration.PLAIN);
            } catch (RegistryException e) {
                throw e.error()
                        .exception("Cannot register a declared schema of subject [" + declared.getKey() + "]", e);
            }
        });
    }

    /** Returns the address of Confluent's API, for example {@code http://127.0.0.1:40123}. It never changes. */
    public String url() {
        return server.url();
    }

    /** Returns the topic with the state: {@code _schemas}, with a random suffix in a cluster that already runs. */
    public String topic() {
        return log.topic();
    }

    /** Returns the sorted names of the subjects that are not deleted. */
    public List<String> subjects() {
        return store.state().subjects(false);
    }

    /** Returns the handle of a subject, which need not exist. {@code :.context:name} selects another context. */
    public SubjectHandle subject(String name) {
        return new SubjectHandle(store, SubjectName.of(name).toString());
    }

    /**
     * Forgets the state in memory and reads it from the topic, as a new process would.
     *
     * @throws RegistryException if the topic is not available within 10 seconds
     */
    public void restart() {
        store.load();
    }

    @Override
    public String name() {
        return "schema registry";
    }

    @Override
    public Map<String, String> clientConfig() {
        Map<String, String> config = new HashMap<>(security.clientConfig());
        config.put("schema.registry.url", url());
        config.put("apicurio.registry.url", server.apicurioUrl());
        return Map.copyOf(config);
    }

    @Override
    public boolean hasFixedPort() {
        return spec.address().getPort() != 0;
    }

    @Override
    public Map<String, String> serdeConfig(Class<?> type, String setting) {
        return new SerdeChoice(type, setting).config(SerdeChoice::isOnClassPath);
    }

    @Override
    public ReplicaRecord decode(String topic, ReplicaRecord record) {
        return new RecordDecoder(store, topic, record, server.hasApicurioClients(), false).decode();
    }

    @Override
    public RegistryFaults faults(Consumer<ServiceFault> listener) {
        return new RegistryFaults(server, store, listener);
    }

    @Override
    public String describe() {
        RegistryState state = store.state();
        StringBuilder text = new StringBuilder(url());
        state.all(true)
                .forEach(version ->
                        text.append("\n  ").append(version).append(", level ").append(state.level(version.subject())));
        server.refusals().forEach(refusal -> text.append("\n  refused ").append(refusal));
        return text.toString();
    }

    @Override
    public void afterReset() {
        loadDeclared();
        server.reset();
    }

    @Override
    public void close() {
        server.close();
    }
}
