package io.tidemark.spring.internal;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.SharedRun;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.failures.CauseChain;
import io.tidemark.internal.support.names.Supertypes;
import io.tidemark.state.GroupState;
import java.net.BindException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Starts contexts from the configuration of a Spring test, whose own context is paused until the run ends. Thread-safe. */
public final class TestSetup implements SharedRun.Part {
    /** A property that only the instances of a replay have. */
    public static final String REPLAYED = "io.tidemark.replayed";

    private static final Logger LOG = LoggerFactory.getLogger(TestSetup.class);

    /** They start servers or compute properties, which the instances take from the test's context. */
    private static final Set<String> ONLY_FOR_THE_TEST = Set.of(
            "ClusterContextCustomizer",
            "EmbeddedKafkaContextCustomizer",
            "DynamicPropertiesContextCustomizer",
            "WireMockContextCustomizer");

    /** The beans that stand for the world around the application. */
    private static final Pattern SERVERS = Pattern.compile(
            "io\\.tidemark\\.Cluster|org\\.testcontainers\\.lifecycle\\.Startable|org\\.h2\\.tools\\.Server"
                    + "|.*\\.(EmbeddedKafkaBroker|WireMockServer|WireMockConfiguration|MockWebServer|ClientAndServer|GreenMail|EmbeddedPostgres)|redis\\.embedded\\.RedisServer");

    private static final boolean HAS_MOCKITO = ByName.isPresent("org.mockito.Mockito");
    private static final String REGISTRAR = "org.springframework.test.context.DynamicPropertyRegistrar";

    private final Class<?> testClass;
    private final ConfigurableApplicationContext own;
    private final Cluster cluster;
    private final TestProperties properties;
    private final Map<String, Object> servers;
    private final List<PausedContext> paused = new ArrayList<>();
    private final Set<String> mockCalls = new ConcurrentSkipListSet<>();
    private final ClassMetadata metadata;
    public final ManualStarts manualStarts;
    private boolean isAlone;
    private volatile boolean hasStartedOne;

    /** @param shared the names of further beans that the instances take from the test, separated by commas */
    public TestSetup(Class<?> testClass, ConfigurableApplicationContext own, Cluster cluster, String shared) {
        this.testClass = testClass;
        this.own = own;
        this.metadata = new ClassMetadata(own);
        this.manualStarts = new ManualStarts(own);
        this.cluster = cluster;
        this.properties = new TestProperties(own.getEnvironment());
        this.servers = ByName.singletonsOf(own);
        servers.values()
                .removeIf(bean ->
                        Supertypes.of(bean.getClass()).map(Class::getName).noneMatch(SERVERS.asMatchPredicate()));
        for (String name : StringUtils.tokenizeToStringArray(shared, ",")) {
            if (!own.containsBean(name)) {
                throw new IllegalArgumentException("tidemark.shared must list names of beans, but the context of "
                        + testClass.getSimpleName() + " has no bean [" + Secrets.UNKNOWN.hide(name) + "]");
            }
            servers.put(name, own.getBean(name));
        }
    }

    /** Returns the context of a running test, if instances can start beside it. */
    public static ConfigurableApplicationContext contextOf(Class<?> testClass) {
        ConfigurableApplicationContext context = CachedContexts.of(testClass);
        if (TestContextAnnotationUtils.hasAnnotation(testClass, ContextHierarchy.class)) {
            throw new IllegalArgumentException(testClass.getSimpleName()
                    + " has a @ContextHierarchy, whose parent could not be killed. Use SpringBootPipeline.of");
        }
        if (ByName.isPresent("org.springframework.transaction.TransactionStatus") && TestTransaction.isActive()) {
            throw new IllegalStateException("This test of " + testClass.getSimpleName()
                    + " runs in a transaction, so the instances would not see its rows."
                    + " Add @Transactional(propagation = Propagation.NOT_SUPPORTED) to the method");
        }
        return context;
    }

    public Map<String, Object> propertiesOf(Pipeline.Instance instance) {
        return properties.of(instance);
    }

    /** Returns the addresses of the further clusters that the test declares, by the names of their beans. */
    public Map<String, String> otherClusters() {
        Map<String, String> others = new HashMap<>();
        servers.forEach((name, bean) -> {
            if (bean instanceof Cluster other && !other.equals(cluster)) {
                others.put(name, other.bootstrapServers());
            }
        });
        return others;
    }

    /**
     * Starts a context.
     *
     * @param wiring is called before the context is refreshed
     * @param atStart is called when all beans exist, before any listener starts
     */
    public ConfigurableApplicationContext start(
            String input,
            Consumer<ConfigurableApplicationContext> wiring,
            Consumer<? super ConfigurableApplicationContext> atStart) {
        pause();
        MergedContextConfiguration merged =
                CachedContexts.bootstrapperOf(testClass).buildMergedContextConfiguration();
        Set<ContextCustomizer> customizers = new LinkedHashSet<>(merged.getContextCustomizers());
        customizers.removeIf(one -> ONLY_FOR_THE_TEST.contains(one.getClass().getSimpleName()));
        customizers.add((context, _) -> {
            context.addBeanFactoryPostProcessor(beans -> {
                // As late as possible, because the consumers of a new context have only just begun to join.
                requireAlone(input);
                shareServers(beans);
            });
            metadata.shareWith(context);
            wiring.accept(context);
            context.getBeanFactory().registerSingleton(TestSetup.class.getName(), new AtStart(() -> {
                if (HAS_MOCKITO) {
                    MockBeans.stubLike(own, context);
                }
                atStart.accept(context);
            }));
        });
        // A copy would lose the subclass, from which the loader learns the kind of web application.
        ByName.setField(merged, "contextCustomizers", customizers);
        ByName.setField(
                merged,
                "propertySourceProperties",
                StringUtils.addStringToArray(merged.getPropertySourceProperties(), "spring.main.banner-mode=off"));
        try {
            ConfigurableApplicationContext started = (ConfigurableApplicationContext)
                    ((SmartContextLoader) merged.getContextLoader()).loadContext(merged);
            hasStartedOne = true;
            return started;
        } catch (Exception e) {
            Throwable root = CauseChain.rootOf(e);
            // A server that is not shared stops the first instance, or takes the port of a second one.
            String advice = hasStartedOne && !(root instanceof BindException)
                    ? ""
                    : ". If a bean of the test starts a server that the instances are to share, pass \"tidemark.shared=<name of the bean>\"";
            throw new IllegalStateException(
                    "An instance does not start from the configuration of " + testClass.getSimpleName() + ": "
                            + Secrets.UNKNOWN.hide(root.toString()) + advice,
                    e);
        }
    }

    /** Pauses the test's own context, unless that has happened. */
    public synchronized void pause() {
        if (paused.isEmpty()) {
            CachedContexts.onClusterOf(own).forEach(context -> paused.add(new PausedContext(context)));
            paused.forEach(context -> context.pause(servers.keySet()));
            // Kafka Streams and static members do not leave their groups.
            cluster.groups().expireDisconnectedMembers();
        }
    }

    private void shareServers(ConfigurableListableBeanFactory beans) {
        GivenBeans.addTo(beans, servers);
        if (ByName.isPresent(REGISTRAR)) {
            // They would put the real addresses before the rerouted ones.
            Stream.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(REGISTRAR, null), true, false))
                    .forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
        }
    }

    /** Returns what an instance that has just started runs before it ends. */
    public Runnable watchMocks(ConfigurableApplicationContext context) {
        Supplier<List<String>> calls = HAS_MOCKITO ? MockBeans.watch(context) : List::of;
        return () -> mockCalls.addAll(calls.get());
    }

    /** Refuses a consumer that would take input from the instances, or repeat their effects. */
    private synchronized void requireAlone(String input) {
        if (isAlone) {
            return;
        }
        for (String group : cluster.groupIds()) {
            for (GroupState.Member member : cluster.group(group)
                    .snapshotIfPresent()
                    .map(GroupState::members)
                    .orElse(List.of())) {
                if (member.assigned().stream()
                        .anyMatch(partition -> partition.matches(Pattern.quote(input) + "-\\d+"))) {
                    throw new IllegalStateException("The consumer [" + member.clientId() + "] of the group ["
                            + group + "] reads [" + input
                            + "] beside the instances, and Spring cannot pause it. Close it before the verdict, or use"
                            + " SpringBootPipeline.of in a class without @SpringBootTest");
                }
            }
        }
        isAlone = true;
    }

    @Override
    public void report(SharedRun.Limits limits) {
        AssumedField.ALL.forEach(field -> field.reportIfMissing(limits::notChecked));
        mockCalls.forEach(method -> limits.ask(
                "calls of the mock " + method,
                "The application calls " + method
                        + " on a mock. No fault reaches these calls, and they are not compared."
                        + " To check them, let the real bean call a stub server",
                "Is it harmless if a fault loses or repeats a call of " + method + "?"));
    }

    @Override
    public synchronized void close() {
        try {
            cluster.groups().expireDisconnectedMembers();
        } catch (ClusterException e) {
            LOG.debug("The test has left a coordinator down, so the sessions of the instances end by their timeout", e);
        } finally {
            paused.forEach(PausedContext::close);
        }
    }

    private record AtStart(Runnable action) implements BeforeListeners {

        @Override
        public void start() {
            action.run();
        }
    }
}
