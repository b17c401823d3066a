package io.tidemark.junit5;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import io.tidemark.schemas.Schema;
import io.tidemark.security.Security;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.FixtureDefaults;
import io.tidemark.settings.NearMisses;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a Kafka cluster for tests and injects it, together with clients that are connected to it.
 *
 * <pre>{@code
 * @KafkaCluster(brokers = 3, topics = @Topic(name = "orders", config = "min.insync.replicas=2"))
 * class OrdersTest {
 *     @Test
 *     void ordersAreKept(Cluster cluster, Producer<String, String> producer) throws Exception {
 *         producer.send(new ProducerRecord<>("orders", "key", "value")).get();
 *         assertThat(cluster.partition("orders", 0)).hasHighWatermark(1);
 *     }
 * }
 * }</pre>
 *
 * <p>The place of the annotation decides how long the cluster runs:
 *
 * <ul>
 *   <li>on a class, or on a static field of type {@link Cluster}: one cluster for the class and its nested classes;
 *   <li>on a test method, an instance field or a parameter: one cluster for each test.
 * </ul>
 *
 * <p>Test methods, lifecycle methods and constructors can have parameters of these types: {@link Cluster},
 * {@code Producer<K, V>}, {@code Consumer<K, V>}, {@code ShareConsumer<K, V>}, {@code Admin},
 * {@link io.tidemark.ClusterClock}, a {@code String} with {@link BootstrapServers @BootstrapServers} or
 * {@link Topic @Topic}, and types of other modules, such as {@code Chaos}. Fields of these types are filled too, unless
 * they have an annotation of another framework.
 *
 * <p>Several clusters in one place each need a {@link #name()}, which {@link FromCluster} refers to. The annotation can
 * also be used as a meta-annotation. {@link ClusterExtension} configures a cluster in code instead.
 *
 * <p>If an assertion fails in the callback of an injected producer, the test fails at its end. Kafka only logs other
 * exceptions of a callback.
 *
 * <h2>In a Spring test</h2>
 *
 * <p>With {@code tidemark-fixture-spring}, the cluster lives as long as the application context, and is closed after
 * its beans. If a class has restarted brokers with other configs, its context and its cluster are closed instead of
 * being used again.
 *
 * <p>Placeholders such as <code>${shop.partitions:4}</code> work in {@link #config()}, in {@link Topic}, in
 * {@link Group} and in the resources of {@link Allow}. They can use {@code application.properties} and the properties
 * in the annotations of the test. The other way round, a property of the test can take the address from the placeholder
 * <code>${spring.kafka.bootstrap-servers}</code>.
 *
 * <p>Without that module, pass the address to the application with {@link #systemProperty()} or
 * {@code @DynamicPropertySource}. If the class has the lifecycle {@code PER_CLASS}, put this annotation above
 * {@code @SpringBootTest}. The cluster then ends with its test class, so Tidemark closes the context too. The
 * application therefore starts again for each class, even with {@link #shared()}, and for each nested class that has
 * its own system property. Setups that cannot work without the module fail at once, and say so.
 */
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD, ElementType.PARAMETER, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@Repeatable(KafkaClusters.class)
@ExtendWith(KafkaClusterExtension.class)
@ApiStatus.Stable
public @interface KafkaCluster {
    /** The name of the cluster for {@link FromCluster}. The default is no name, or the field's name on a field. */
    String name() default "";

    /**
     * Where the nodes run: in the JVM of the test, in processes or containers of their own, or as Apache Kafka. The
     * system property or JUnit configuration parameter {@code tidemark.backend} sets the default for all tests.
     */
    BackendType backend() default BackendType.DEFAULT;

    /**
     * The address of a cluster that already runs, to connect to it instead of starting one. See
     * {@link Cluster.Builder#bootstrapServers(String)}. The system property {@code tidemark.bootstrap.servers} has the
     * address for all clusters with the backend {@link BackendType#RUNNING}.
     */
    String bootstrapServers() default "";

    /** The number of brokers. Their ids are 1, 2, 3 and so on. */
    int brokers() default 1;

    /**
     * The number of controllers. Their ids are 1001, 1002 and so on, or those of the first brokers with
     * {@link #combined()}. The cluster needs a majority of them to elect leaders and to change metadata.
     */
    int controllers() default 1;

    /** Whether the first brokers are also the controllers. By default controllers are separate nodes. */
    boolean combined() default false;

    /**
     * The names of additional listeners. Every broker has one port for each of them.
     * {@link BootstrapServers#listener()} injects their address.
     */
    String[] listeners() default {};

    /**
     * Additional listeners that advertise the address of a proxy, such as Toxiproxy. The format is that of Kafka's
     * {@code advertised.listeners}, with {@code {id}} for the broker's id: {@code "PROXY://localhost:1909{id}"}. See
     * {@link Cluster.Builder#advertisedListener(String)}.
     */
    String[] advertisedListeners() default {};

    /**
     * How clients connect and log in. Injected clients are configured accordingly, and {@link Cluster#clientConfig()}
     * returns the settings for other clients.
     *
     * <pre>{@code
     * @KafkaCluster(security = Security.SCRAM_SHA_512_TLS, users = @User("billing"))
     * }</pre>
     */
    Security security() default Security.NONE;

    /** The users who can log in. Injected clients log in as the first one. The default is one user, {@code test}. */
    User[] users() default {};

    /**
     * The racks of the brokers, assigned round robin.
     *
     * <p>To let consumers fetch from the replica in their own rack (KIP-392), set the config
     * {@code replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector}, and give them a
     * {@code client.rack}.
     */
    String[] racks() default {};

    /** The topics to create. Before the first test, each partition has its preferred leader and its full ISR. */
    Topic[] topics() default {};

    /** The configs of groups, such as {@code share.auto.offset.reset}. A group itself exists only when a member has joined. */
    Group[] groups() default {};

    /**
     * Whether a schema registry runs beside the cluster. It needs the module {@code tidemark-schema-registry}. Injected
     * clients know its address, and tests can have a parameter of type {@code SchemaRegistry}.
     */
    boolean schemaRegistry() default false;

    /** The schemas to register before the first test. At least one implies {@link #schemaRegistry()}. */
    Schema[] schemas() default {};

    /**
     * How clients connect to the schema registry: {@code PLAIN} is a basic login, {@code OAUTHBEARER} a bearer token, and a
     * name that ends with {@code TLS} means HTTPS. Any but {@code NONE} implies {@link #schemaRegistry()}.
     */
    Security schemaRegistrySecurity() default Security.NONE;

    /**
     * The rights of users. With at least one, or with {@code authorizer.class.name} in {@link #config()}, clients may do
     * only what ACLs allow. By default they may do everything.
     */
    Allow[] allow() default {};

    /**
     * Broker configs, each as {@code name=value}, with Kafka's names. They override {@link FixtureDefaults}. In a Spring test,
     * they may have placeholders: {@code ${...}}. With {@code tidemark.brokers.stopped=1}, broker 1 is down at the start.
     *
     * <p>Such a broker is down again after each {@link Cluster#reset()}. If the stopped brokers are also controllers,
     * and no majority of the controllers is left, stopping a broker takes 10 seconds.
     */
    String[] config() default {};

    /**
     * The name of a system property that contains the cluster's address while the cluster runs, for an application that
     * reads its address from there. Two clusters cannot use the same property at the same time, except that a cluster
     * of a test may replace the value of its class.
     */
    String systemProperty() default "";

    /**
     * Whether the cluster may be reused. After this test or class, the next one that declares an equal cluster gets the
     * same one after a {@link Cluster#reset()}, which is faster than a new start.
     *
     * <p>A cluster with a fixed port is never reused. Neither is one with delegation tokens, because Kafka cannot
     * remove the tokens of other users.
     */
    boolean shared() default false;

    /**
     * Whether the cluster has a {@linkplain Cluster#openPage() live page}. Its address is printed on the standard error
     * stream when the cluster has started.
     */
    boolean page() default false;

    /** The seed for random decisions of the cluster and its faults; 0 for a new seed each time. */
    long seed() default 0;

    /** The start timeout in seconds. */
    int startTimeoutSeconds() default 30;

    /**
     * Says what to do if a test has passed only by luck. Each near miss is confirmed in a second run of the test, which
     * causes the loss.
     */
    NearMisses nearMisses() default NearMisses.DEFAULT;
}
