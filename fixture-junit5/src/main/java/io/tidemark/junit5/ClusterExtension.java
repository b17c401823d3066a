package io.tidemark.junit5;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.ClusterDeclaration;
import io.tidemark.junit5.internal.extension.ExtensionCluster;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import io.tidemark.settings.NearMisses;
import java.lang.reflect.Method;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;

/**
 * Declares a cluster in code instead of with {@link KafkaCluster}, with all options of {@link Cluster.Builder}. Use it
 * in a field with {@link RegisterExtension}: a static field starts one cluster for the class, an instance field one for
 * each test. Parameters and fields are injected as with the annotation. The cluster has the name of the field, unless
 * {@link #named(String)} sets another one.
 *
 * <pre>{@code
 * class OrdersTest {
 *     @RegisterExtension
 *     static final ClusterExtension KAFKA =
 *             ClusterExtension.of(cluster -> cluster.brokers(3).topic("orders", topic -> topic.partitions(6)));
 *
 *     @Test
 *     void ordersAreKept(Cluster cluster, Producer<String, String> producer) {}
 * }
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterExtension extends UnsupportedTestExtension
        implements BeforeAllCallback,
                TestInstancePostProcessor,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                ParameterResolver,
                InvocationInterceptor {
    private final KafkaClusterExtension work = new KafkaClusterExtension();
    private final String name;
    private final String systemProperty;
    private final boolean shared;
    private final Consumer<Cluster.Builder> settings;
    private final ExtensionCluster running;

    private ClusterExtension(String name, String systemProperty, boolean shared, Consumer<Cluster.Builder> settings) {
        this.name = name;
        this.shared = shared;
        this.systemProperty = systemProperty;
        this.settings = settings;
        this.running = new ExtensionCluster(settings);
    }

    /**
     * Returns an extension for a cluster with one broker, unless the settings say otherwise.
     *
     * @param settings configures the cluster; called each time that a cluster is started
     */
    public static ClusterExtension of(Consumer<Cluster.Builder> settings) {
        return new ClusterExtension("", "", false, settings);
    }

    /** Returns a copy whose cluster has this name for {@link FromCluster}. */
    public ClusterExtension named(String newName) {
        return new ClusterExtension(newName, systemProperty, shared, settings);
    }

    /**
     * Returns a copy that sets a system property to the cluster's address. See {@link KafkaCluster#systemProperty()}.
     */
    public ClusterExtension systemProperty(String property) {
        return new ClusterExtension(name, property, shared, settings);
    }

    /** Returns a copy whose cluster may be reused by later tests. See {@link KafkaCluster#shared()}. */
    public ClusterExtension shared() {
        return new ClusterExtension(name, systemProperty, true, settings);
    }

    ClusterDeclaration declaration(String place, String fieldName) {
        return new ClusterDeclaration(
                name.isEmpty() ? fieldName : name,
                "ClusterExtension in " + place,
                systemProperty,
                shared,
                false,
                (builder, placeholders) -> settings.accept(builder),
                running,
                NearMisses.DEFAULT);
    }

    /**
     * Returns the bootstrap servers of the cluster, separated by commas. If JUnit has not started the cluster yet, this
     * method starts it, and the test class uses that cluster.
     *
     * <pre>{@code
     * @DynamicPropertySource
     * static void kafka(DynamicPropertyRegistry properties) {
     *     properties.add("spring.kafka.bootstrap-servers", KAFKA::bootstrapServers);
     * }
     * }</pre>
     */
    public String bootstrapServers() {
        return cluster().bootstrapServers();
    }

    /**
     * Returns the running cluster, and starts it if necessary. If several classes share this extension and run in
     * parallel, returns the newest cluster.
     */
    public Cluster cluster() {
        return running.current();
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext rootContext) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        work.beforeAll(context);
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        work.interceptBeforeAllMethod(invocation, method, context);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        work.handleBeforeAllMethodExecutionException(context, failure);
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        work.interceptAfterAllMethod(invocation, method, context);
    }

    @Override
    public void postProcessTestInstance(Object testInstance, ExtensionContext context) {
        work.postProcessTestInstance(testInstance, context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        work.beforeEach(context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        work.interceptTestMethod(invocation, method, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        work.interceptTestTemplateMethod(invocation, method, context);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
            throws Throwable {
        work.interceptDynamicTest(invocation, test, context);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        work.afterTestExecution(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        work.afterEach(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameterContext, ExtensionContext context) {
        return work.supportsParameter(parameterContext, context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameterContext, ExtensionContext context) {
        return work.resolveParameter(parameterContext, context);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        work.handleTestExecutionException(context, failure);
    }
}
