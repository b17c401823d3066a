package io.tidemark.settings;

import io.tidemark.backend.Backend;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.backends.BackendProvider;
import io.tidemark.internal.nodes.backends.InProcessBackend;
import io.tidemark.internal.nodes.backends.apache.ApacheKafkaBackend;
import io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend;
import io.tidemark.internal.nodes.backends.process.ProcessBackend;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The ways to run the nodes of a cluster.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().brokers(3).backend(BackendType.PROCESSES).start();
 * }</pre>
 */
@ApiStatus.Stable
public enum BackendType {
    /**
     * The backend that the system property {@value #PROPERTY} names for the whole test run; without it,
     * {@link #IN_JVM}.
     */
    DEFAULT(""),
    /** In the JVM of the test. This is the fastest. */
    IN_JVM("in-jvm"),
    /** Each node in a JVM of its own, so that kills and pauses are those of the operating system. */
    PROCESSES("processes"),
    /** Each node in a container. This needs {@code io.tidemark:tidemark-containers} and Testcontainers. */
    CONTAINERS("containers"),
    /**
     * Each node as a process of Apache Kafka, to repeat a test on the original. The build copies Kafka's jars to
     * {@code target/kafka}.
     */
    APACHE_KAFKA("apache-kafka"),
    /**
     * Each node in a container with Apache Kafka. This needs the same libraries as {@link #CONTAINERS}, and no jars of
     * Kafka.
     */
    APACHE_KAFKA_CONTAINERS("apache-kafka-containers"),
    /**
     * A cluster that already runs, at the address of {@link ClusterSettings#bootstrapServers(String)} or of the system
     * property {@value ExistingClusterBackend#PROPERTY}. A test can use and inspect it, but not disturb it.
     */
    RUNNING("running");

    /** The system property, and JUnit's configuration parameter, with the backend of a whole test run. */
    public static final String PROPERTY = "tidemark.backend";

    private static final Duration LEAST_FOR_PROCESSES = Duration.ofMinutes(2);

    private final String id;

    BackendType(String id) {
        this.id = id;
    }

    /**
     * Returns the backend with a name such as {@code processes}.
     *
     * @throws IllegalArgumentException if there is none; the message lists the names
     */
    public static BackendType of(String id) {
        List<BackendType> named =
                Arrays.stream(values()).filter(type -> type != DEFAULT).toList();
        return named.stream()
                .filter(type -> type.id.equalsIgnoreCase(UserText.strip(id).replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no backend [" + id + "]: set " + PROPERTY + " to one of " + named));
    }

    private static BackendType ofProperty() {
        String id = System.getProperty(PROPERTY, "");
        return id.isBlank() ? IN_JVM : of(id);
    }

    /** Returns the backend that this one stands for: never {@link #DEFAULT}. */
    public BackendType resolved() {
        return this == DEFAULT ? ofProperty() : this;
    }

    /**
     * Returns the time limit for the start of a cluster or a node. Processes start slowly on a busy machine. If one of
     * them fails, the start fails at once.
     */
    Duration startTimeout(Duration asked) {
        return hasProcesses() && asked.compareTo(LEAST_FOR_PROCESSES) < 0 ? LEAST_FOR_PROCESSES : asked;
    }

    /**
     * Returns configs whose defaults differ with this backend. On a busy machine, a process may get no CPU time for a
     * while. Nodes in one JVM know this from each other; in separate processes they need longer timeouts. Those of the
     * quorum are Kafka's defaults. Killed nodes of Tidemark are noticed at once on every backend.
     */
    Map<String, String> defaults() {
        return hasProcesses()
                ? Map.of(
                        BrokerConfigs.BROKER_SESSION_TIMEOUT_MS, "3000",
                        BrokerConfigs.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS, "2000",
                        BrokerConfigs.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS, "1000",
                        BrokerConfigs.CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS, "1000")
                : Map.of();
    }

    /** Returns true if each node runs in a process of its own, which the start of a cluster creates. */
    private boolean hasProcesses() {
        return this != IN_JVM && this != RUNNING;
    }

    /** Creates a backend for one cluster. */
    public Backend create() {
        return switch (this) {
            case DEFAULT -> ofProperty().create();
            case IN_JVM -> new InProcessBackend();
            case PROCESSES -> new ProcessBackend();
            case CONTAINERS, APACHE_KAFKA_CONTAINERS -> BackendProvider.create(id, "io.tidemark:tidemark-containers");
            case APACHE_KAFKA -> new ApacheKafkaBackend();
            case RUNNING -> ExistingClusterBackend.ofProperty();
        };
    }

    /** Returns the name for the property, for example {@code in-jvm}. */
    @Override
    public String toString() {
        return id;
    }
}
