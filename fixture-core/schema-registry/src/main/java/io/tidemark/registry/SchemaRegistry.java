package io.tidemark.registry;

import io.tidemark.Cluster;
import io.tidemark.FaultyService;
import io.tidemark.ServiceFault;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.modules.RegistryAccess;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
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
 *
 * <h2>Formats and decoded records</h2>
 *
 * <p>A schema file ends in {@code .avsc}, {@code .json} or {@code .proto}. Avro needs {@code org.apache.avro:avro} on
 * the class path. Protobuf needs {@code com.google.protobuf:protobuf-java} and
 * {@code com.squareup.wire:wire-schema-jvm}.
 *
 * <p>{@link ReplicaRecord#keyText()} and {@link ReplicaRecord#valueText()} return data with a schema id as JSON, with
 * byte fields in Base64. A record that cannot be decoded keeps its raw text, and
 * {@link ReplicaRecord#decodingProblem()} returns the reason. Faults of the registry affect an assertion only if the
 * test passes its own deserializer.
 *
 * <h2>Metadata, rules and tags</h2>
 *
 * <p>For Confluent's data contracts, a client can register {@code metadata} and a {@code ruleSet} with a schema. The
 * registry stores both, and the clients run the rules.
 *
 * <ul>
 *   <li>The same schema text with other metadata or rules counts as another schema, and gets its own id and GUID.
 *   <li>If a request for a new version leaves out {@code metadata} or {@code ruleSet}, the version inherits that part from the previous
 *       one. To drop the part, send it empty. A request without {@code schema} keeps the schema text and changes only these parts.
 *   <li>A client with {@code use.latest.with.metadata} finds a version by the properties in its metadata. {@code GET
 *       /schemas?ruleType=CEL} finds versions by the type of their rules.
 *   <li>With {@code propagate.schema.tags=true}, a new version gets the inline tags of the latest one, for all records and fields that
 *       still exist.
 * </ul>
 *
 * <h2>Compatibility, compared with the real registries</h2>
 *
 * <ul>
 *   <li>Violations have Confluent's names, but other messages. In Avro, an alias that matches several fields is
 *       incompatible.
 *   <li><b>Tidemark is stricter than Confluent in two cases,</b> because these changes break readers. One is a numeric proto3 field
 *       without a label that becomes {@code repeated}, or the reverse. The other is a name that is added to {@code required} in a JSON
 *       schema and is not in {@code properties}.
 *   <li><b>Tidemark follows Confluent where a JSON Schema validator would decide otherwise.</b> A new required property is compatible if
 *       it has a default. Turning a list of types into a {@code oneOf} is incompatible, and so is merging the members of a union.
 *   <li><b>Apicurio's registry has other rules for Protobuf.</b> It refuses changes that Tidemark accepts, such as renaming a field or
 *       changing {@code int32} to {@code uint64}. It accepts some that Tidemark refuses, such as another package. Its rules for JSON
 *       Schema have not been compared with Tidemark's.
 * </ul>
 *
 * <h2>JSON Schema</h2>
 *
 * <ul>
 *   <li>The compatibility check ignores {@code if}, {@code contains}, {@code format}, {@code propertyNames}, {@code unevaluated*},
 *       {@code $dynamicRef}, and keywords beside a {@code $ref}.
 *   <li>It applies {@code patternProperties} only to properties that one of the schemas lists by name. A pattern can use only the
 *       Unicode properties that the JDK knows.
 *   <li>A {@code $ref} to a meta-schema is compatible only with the same {@code $ref}.
 * </ul>
 *
 * <h2>Protobuf</h2>
 *
 * <ul>
 *   <li>You can import the files in {@code google/protobuf}, {@code google/type} and {@code confluent} without registering them.
 *   <li>Protobuf editions are refused, because Wire's parser does not read them. Confluent uses the same parser.
 *   <li>A {@code group} may contain only fields. It cannot be inside an {@code extend}, and it cannot be all that a {@code oneof}
 *       contains.
 *   <li>A schema in the form of a serialized descriptor loses its services, extensions, reserved numbers and custom options. A lookup
 *       therefore also finds a schema that differs only in these parts.
 * </ul>
 *
 * <h2>The REST APIs</h2>
 *
 * <ul>
 *   <li>With {@code normalize=true}, the registry finds a schema that is only written differently, for example with its attributes in
 *       another order. It stores a new schema as it was written, except that the nested Protobuf messages for the entries of maps move
 *       behind the other nested messages.
 *   <li>Aliases of subjects, {@code schemaTagsToAdd}, {@code schemaTagsToRemove} and all configs except the compatibility level are
 *       refused, with an error that names them. The lists under {@code /associations} are always empty.
 *   <li>In Apicurio's API, artifacts have the compatibility levels of subjects, and their versions are numbers. An artifact outside the
 *       default group is the subject {@code group:artifact}.
 *   <li>Apicurio's global ids begin at 100001, so a client that mistakes a global id for a content id fails at once.
 *   <li>The registry does not serve Apicurio's content hashes or its API v2. Tidemark does not decode a record whose schema id is in
 *       Apicurio's record headers.
 * </ul>
 *
 * <h2>Limits of size</h2>
 *
 * <p>These limits apply to what clients send, and never to schemas that are already stored.
 *
 * <ul>
 *   <li>A request or a schema may have 4 MiB, and a stored schema must fit {@code max.message.bytes} of the topic
 *       {@code _schemas}. JSON and Avro may be nested 900 levels deep, and Protobuf 100. Beyond these and further
 *       limits, which the error names, a request fails with the error 42209. A file that is too large causes an
 *       {@code IllegalArgumentException}.
 *   <li>The comparison of two schemas may take 2,000,000 operations in Avro and 1,000,000 in JSON Schema, and must fit
 *       the stack of one thread. Beyond that, or with too complex a pattern in {@code patternProperties}, the request
 *       fails with 42201. A comparison reports only its first 100 violations.
 *   <li>A key or value stays undecoded if its JSON would have more than 16,777,216 characters, or if it has more than
 *       1,000,000 values in Avro. The record's {@code decodingProblem()} then says why.
 * </ul>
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
        public Optional<String> interpret(String topic, ReplicaRecord record, boolean isKey, WantedFields wanted) {
            return new RecordDecoder(store, topic, record, server.hasApicurioClients(), wanted).jsonOf(isKey);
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

    /**
     * Returns the topic with the state: {@code _schemas}, with a random suffix in a cluster that already runs. While
     * that topic is unavailable, reads continue, and a change fails after 10 seconds with the error code 50002.
     */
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
        return new RecordDecoder(store, topic, record, server.hasApicurioClients(), null).decode();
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
