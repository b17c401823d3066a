package io.tidemark.internal.nodes.backends.existing;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.ExistingCluster;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.backends.apache.NodeClient;
import io.tidemark.internal.nodes.backends.apache.RequestThreads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a cluster that already runs, of Apache Kafka 4.0 or newer or of Tidemark. If its listener needs TLS or a
 * login, the settings of clients for it are given too.
 *
 * <pre>{@code
 * ExistingCluster cluster = new ExistingClusterBackend("kafka.test:9092").existing().orElseThrow();
 * }</pre>
 */
public final class ExistingClusterBackend implements NodeRunner {
    /** The system property with the address of the cluster, as in the setting {@code bootstrap.servers} of clients. */
    public static final String PROPERTY = "tidemark.bootstrap.servers";

    /** The system property with the path of a properties file with settings of clients, as Kafka's tools take it. */
    public static final String CLIENT_CONFIG_PROPERTY = "tidemark.client.config";

    private final String bootstrapServers;
    private final Map<String, String> clientConfig;
    private final Map<Integer, NodeClient> brokers = new ConcurrentHashMap<>();
    private final RequestThreads requests = new RequestThreads();

    /**
     * Creates the backend without connecting. The system property {@value #CLIENT_CONFIG_PROPERTY} may name a file with the
     * settings of clients.
     *
     * @param bootstrapServers host and port of one or more brokers, separated by commas
     */
    public ExistingClusterBackend(String bootstrapServers) {
        this(bootstrapServers, clientConfigIn(System.getProperty(CLIENT_CONFIG_PROPERTY, "")));
    }

    /**
     * Creates the backend without connecting.
     *
     * @param bootstrapServers host and port of one or more brokers, separated by commas
     * @param clientConfig settings of Kafka's clients, for example {@code security.protocol}
     */
    public ExistingClusterBackend(String bootstrapServers, Map<String, String> clientConfig) {
        this.bootstrapServers = bootstrapServers;
        this.clientConfig = Map.copyOf(clientConfig);
    }

    /** @param file the path of a properties file, or an empty text for no settings */
    static Map<String, String> clientConfigIn(String file) {
        if (file.isBlank()) {
            return Map.of();
        }
        try (InputStream in = Files.newInputStream(Path.of(UserText.strip(file)))) {
            return UserText.properties(in);
        } catch (IOException | InvalidPathException e) {
            throw new IllegalArgumentException(
                    "Cannot read the file [" + file + "] with the settings of clients, which the system property "
                            + CLIENT_CONFIG_PROPERTY + " names: "
                            + (e instanceof NoSuchFileException ? "it does not exist" : e.getMessage()),
                    e);
        }
    }

    /**
     * Returns a backend for the cluster that the system property {@value #PROPERTY} names.
     *
     * @throws IllegalArgumentException if the property is not set
     */
    public static ExistingClusterBackend ofProperty() {
        String address = System.getProperty(PROPERTY, "");
        if (address.isBlank()) {
            throw new IllegalArgumentException("The address of the running cluster is missing: set the system property "
                    + PROPERTY + ", for example to [localhost:9092], or call bootstrapServers() of the builder");
        }
        return new ExistingClusterBackend(address);
    }

    @Override
    public String name() {
        return "running";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.INSPECT);
    }

    /** Connects to the first broker that answers, and asks it for all others. */
    @Override
    public Optional<ExistingCluster> existing() {
        List<String> addresses = Arrays.stream(bootstrapServers.split(","))
                .map(UserText::strip)
                // Kafka's clients accept the address of a listener too.
                .map(address -> address.replaceFirst("^\\w+://", ""))
                .filter(address -> !address.isEmpty())
                .toList();
        ClientSecurity security = ClientSecurity.of(clientConfig);
        @Nullable Exception refusal = null;
        for (String address : addresses) {
            try (NodeClient client = new NodeClient(address, security)) {
                return Optional.of(describe(client, security));
            } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
                refusal = e;
            }
        }
        throw new ClusterException(
                "Cannot connect to the running cluster at [" + bootstrapServers + "]: " + refusal
                        + ". It must be Kafka 4.0 or newer. The address is that of the system property " + PROPERTY
                        + " or of bootstrapServers(). If its listener needs TLS or a login, name the settings of clients"
                        + " there or with the system property " + CLIENT_CONFIG_PROPERTY,
                refusal == null ? new IllegalArgumentException("The address is empty") : refusal);
    }

    private ExistingCluster describe(NodeClient client, ClientSecurity security) throws IOException {
        MetadataResponse metadata = client.ask(new MetadataRequest(), MetadataResponse.class);
        SortedMap<Integer, String> found = new TreeMap<>();
        for (MetadataResponseBroker broker : metadata.brokers()) {
            found.put(broker.nodeId(), new HostPort(broker.host(), broker.port()).toString());
        }
        found.forEach((id, address) -> brokers.put(id, new NodeClient(address, security)));
        return new ExistingCluster(
                Objects.requireNonNullElse(metadata.clusterId(), ""),
                found,
                QuorumState.readFrom(client).voterIds(),
                clientConfig);
    }

    @Override
    public BackendNode create(NodeSpec spec, NodeListener listener) {
        return new ExistingNode(spec.nodeId(), brokers, requests);
    }
}
