package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import io.tidemark.junit5.internal.extension.MatrixInvocations;
import io.tidemark.settings.BackendType;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method once for each combination of cluster sizes, configs and clients. The combination is the display
 * name of the invocation. Do not add {@code @Test}.
 *
 * <pre>{@code
 * @ClusterMatrix(brokers = {1, 3}, controllers = {1, 3}, combined = {false, true})
 * @KafkaCluster(topics = @Topic(name = "orders"))
 * void ordersAreKept(Cluster cluster) {}
 * // [1] brokers=1, controllers=1 apart; [2] brokers=1, controllers=1 combined; ...
 *
 * @ClusterMatrix(transactionVersions = {0, 2}, clientConfigs = {"acks=1", "acks=all"})
 * void paymentsAreBookedOnce(Cluster cluster) {}
 * // [1] brokers=1, controllers=1 apart, transaction.version=0, acks=1; ...
 *
 * @ClusterMatrix(clients = {"2.8.2", "4.4.0"}, protocols = GroupProtocol.CLASSIC)
 * void everyClientReadsThem(Cluster cluster, Consumer<String, String> consumer) {}
 * // [1] brokers=1, controllers=1 apart, clients=2.8.2, group.protocol=classic; ...
 * }</pre>
 *
 * <p>A {@link KafkaCluster} on the method or its class sets what all combinations have in common, such as topics. The
 * combination overrides its numbers of brokers and controllers. Combinations with more controllers than brokers are
 * left out if the controllers are {@linkplain #combined() combined} with the brokers.
 *
 * <p>With {@link #clients()}, the test runs with a different version of kafka-clients than the one on the class path.
 * This needs a separate class loader, with these consequences:
 *
 * <ul>
 *   <li>The test class, the application and this fixture are loaded again and have their own static fields. Classes of
 *       JUnit, logging, Mockito, AssertJ and the compression codecs are shared.
 *   <li>Each such invocation is a complete run of the class, with {@code @BeforeAll}, {@code @AfterAll} and the
 *       clusters of the class.
 *   <li>The constructor of the test class and the callbacks of extensions also run once outside of that class loader,
 *       so they must not bind a fixed port.
 * </ul>
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@ExtendWith(KafkaClusterExtension.class)
@ExtendWith(MatrixInvocations.class)
@ApiStatus.Stable
public @interface ClusterMatrix {
    /** The backends, which run the nodes. By default that of {@link KafkaCluster#backend()}. */
    BackendType[] backends() default {};

    /** The numbers of brokers. */
    int[] brokers() default 1;

    /** The numbers of controllers. */
    int[] controllers() default 1;

    /**
     * Whether controllers run on the first brokers ({@code true}) or on separate nodes ({@code false}), or both in
     * turn.
     */
    boolean[] combined() default false;

    /**
     * The levels of the feature {@code transaction.version}: 0, 1 or 2. Level 2 is the newest and bumps the producer
     * epoch after each transaction (KIP-890). By default the cluster has the same level as a new Kafka cluster.
     */
    int[] transactionVersions() default {};

    /**
     * Alternative broker configs. Each string contains {@code name=value} pairs, separated by commas, or is empty for
     * no configs: {@code {"", "cluster.features=metadata.version=4.1", "min.insync.replicas=2, num.partitions=3"}}.
     */
    String[] configs() default "";

    /**
     * The versions of kafka-clients, for example {@code {"2.8.2", "4.4.0"}}. By default the version on the class path.
     *
     * <p>The build must copy the jars of other versions into one folder, as {@code kafka-clients-2.8.2.jar}. The folder
     * is {@code target/kafka-clients}, or {@code build/kafka-clients} with Gradle; JUnit's configuration parameter
     * {@code tidemark.clients.directory} changes it. The test fails if the jar is missing, or if the test class uses
     * classes that this version does not have.
     */
    String[] clients() default {};

    /**
     * The group protocols of injected consumers. By default the client's own default. The test fails if the brokers or
     * the clients do not support the protocol.
     *
     * <p>With the consumer protocol, Tidemark leaves out the settings that a consumer then refuses, such as
     * {@code session.timeout.ms}.
     */
    GroupProtocol[] protocols() default {};

    /**
     * Alternative settings for all injected clients, in the format of {@link #configs()}:
     * {@code {"acks=1", "acks=all, linger.ms=5"}}.
     */
    String[] clientConfigs() default "";
}
