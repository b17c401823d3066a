package io.tidemark.spring;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.RunningApplication;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.SharedRun;
import io.tidemark.chaos.internal.frameworks.input.Serializers;
import io.tidemark.spring.internal.BeforeDefinitions;
import io.tidemark.spring.internal.ByName;
import io.tidemark.spring.internal.ConfiguredSerializers;
import io.tidemark.spring.internal.InstanceProcess;
import io.tidemark.spring.internal.ListenerThreads;
import io.tidemark.spring.internal.PropertyServers;
import io.tidemark.spring.internal.ServiceBeans;
import io.tidemark.spring.internal.SharedDatabases;
import io.tidemark.spring.internal.StoppedListeners;
import io.tidemark.spring.internal.TestSetup;
import io.tidemark.spring.internal.Wiring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.FileSystemUtils;

/**
 * Runs a Spring Boot application for {@code ExactlyOnce} or {@code @KillEverywhere}, with a new context for each start.
 * Its Kafka clients, its data sources, Redis and the services of its {@code ConnectionDetails} connect through the
 * instance's proxy, so a kill cuts them all.
 *
 * <p>The property {@code tidemark.route.payments=payments.base-url} also reroutes the address in
 * {@code payments.base-url}, under the name {@code payments}. Addresses that {@code tidemark.direct} lists as
 * {@code host:port} stay as they are.
 *
 * <pre>{@code
 * ExactlyOnce.on(cluster).from("orders").inputExample("order-${n}")
 *         .pipeline(2, SpringBootPipeline.ofTest(this))
 *         .verify();
 * }</pre>
 *
 * <h2>Properties of an instance</h2>
 *
 * <ul>
 *   <li>{@code server.port} is a free port, and {@code spring.kafka.streams.state-dir} is an empty folder, unless the
 *       test passes them.
 *   <li>{@code spring.kafka.consumer.auto-offset-reset} is {@code earliest}, unless the application sets it. To try the
 *       fault {@code ADDED_PARTITIONS}, pass the value that you use in production.
 *   <li>{@code tidemark.instance} is the number of the instance.
 * </ul>
 *
 * <h2>Databases</h2>
 *
 * <p>An embedded H2 database is served over TCP on the loopback interface. All instances share it, even if its name is
 * random. A restart keeps the data, because Hibernate's {@code create} and {@code create-drop}, {@code schema.sql} and
 * {@code data.sql} take effect only in the first context. With {@code ofTest}, that is the test's own.
 *
 * <p>HikariCP is told to evict a broken connection of an embedded H2, as it does for other databases. With an H2 server
 * of your own, set {@code spring.datasource.hikari.exception-override-class-name} to a class that does so. Otherwise an
 * application that retries within 500 ms keeps the broken connection until a restart.
 *
 * <h2>Addresses that are replaced</h2>
 *
 * <ul>
 *   <li>Kafka's address is replaced in {@code spring.kafka.*}, {@code KafkaConnectionDetails}, your own factory,
 *       {@code KafkaAdmin} and Streams beans, the binders of Spring Cloud Stream, and properties that end in
 *       {@code .bootstrap-servers} or {@code .kafka.brokers}.
 *   <li>Spring Boot's own data source or R2DBC connection is named after {@code spring.datasource.name} in findings, or
 *       else {@code database}. Any other {@code DataSource} has the name of its bean.
 *   <li>A JDBC or R2DBC URL is replaced in any other property that ends in {@code url}, except those of Flyway and
 *       Liquibase. The service of {@code ledger.url} is named {@code ledger}.
 *   <li>The {@code http://} URL of a running local server is replaced in any property, also if a {@code @FeignClient}
 *       refers to it. The service of {@code payments.base-url} is named {@code payments}. The URLs of schema
 *       registries, telemetry, Eureka, Spring Cloud Config, token issuers and allowed origins stay.
 *   <li>A single Redis server is named {@code redis}, or after your connection factory bean. The services of other
 *       {@code ConnectionDetails} are named {@code mongo}, {@code rabbit} and so on.
 * </ul>
 *
 * <h2>Addresses that are not replaced</h2>
 *
 * <ul>
 *   <li><b>The client does not allow it.</b> For a Kafka factory or binder, the start then fails. Other services keep
 *       their address, and the log has a warning. Examples are an embedded database other than H2, a connection pool
 *       that has already started, and a Redis cluster.
 *   <li><b>The test passes a Kafka address in a property of your own,</b> or, with {@code of}, in a system property.
 *       Tidemark takes that for a second cluster, leaves it alone and logs a warning. If you mean the cluster of the
 *       test, pass {@code ${spring.kafka.bootstrap-servers}}. The addresses in {@code spring.kafka.*} and that of the
 *       default binder are replaced even if the test passes them.
 *   <li><b>The application's code creates a client itself,</b> with an address that is written in the code or comes
 *       from a property that Tidemark does not know. That client connects directly. An address from a static field or
 *       {@code System.getProperty} is replaced only if it is passed to one of Spring's client factories.
 * </ul>
 *
 * <h2>When an instance ends</h2>
 *
 * <p>An application may close its context or call {@code System.exit}. That ends only its instance, which is restarted.
 * To intercept {@code System.exit}, Tidemark needs {@code byte-buddy-agent} on the class path, which comes with
 * Mockito. A call of {@code System.exit} in a library, or through the method reference {@code System::exit}, still ends
 * the JVM. Tidemark closes the Kafka clients that the instance's beans still hold. It cannot find a producer in a
 * static field or a local variable.
 *
 * <h2>Shorter waits</h2>
 *
 * <p>Unless the application has the property {@code tidemark.short-waits=false}, {@code verify()} shortens these waits:
 *
 * <ul>
 *   <li>{@code heartbeat.interval.ms} of a classic group and {@code commit.interval.ms} of Kafka Streams are 100 ms,
 *       unless the application sets a value.
 *   <li>During an outage, the pauses of Spring's fixed or exponential back-off are skipped, but count towards the
 *       outage of 10 s. A listener with three retries of 2 s gives up during the outage; one with seven outlasts it.
 *   <li>After a single error, the first pause of that back-off is skipped, and the second is cut to 600 ms. The last
 *       attempt comes no earlier than configured.
 *   <li>For a long outage of the brokers, {@code delivery.timeout.ms} and {@code max.block.ms} of Spring's producers
 *       and the timeout of a container's commit end within a second, in their usual order. A timeout above three
 *       minutes stays.
 * </ul>
 *
 * <p>Back-offs stay as they are if the application has scheduled tasks.
 */
@ApiStatus.Stable
public final class SpringBootPipeline implements Pipeline, RunningApplication {
    /** How long a killed context waits for running work, in each phase of its shutdown. Spring's default is 30 s. */
    private static final long KILLED_PHASE_MS = 500;

    /** A test writes its input before the consumers have joined their group. */
    private static final Map<String, Object> DEFAULTS =
            Map.of("spring.kafka.consumer.auto-offset-reset", "earliest", "spring.main.banner-mode", "off");

    private static final String SHARED = "tidemark.shared";

    private final Class<?> application;
    private final Map<String, String> properties;
    private final Instance instance;
    private final @Nullable OfTest test;
    private volatile InstanceProcess process;
    private volatile Runnable endListeners = () -> {};
    private volatile Runnable noteMockCalls = () -> {};
    private volatile @Nullable Running running;

    private record Running(ConfigurableApplicationContext context, BooleanSupplier hasFailed, Path state) {}

    private record OfTest(ConfigurableApplicationContext context, Consumer<ApplicationContext> atStart) {}

    /** @param application the class of the application, or that of the test */
    private SpringBootPipeline(
            Class<?> application, Map<String, String> properties, Instance instance, @Nullable OfTest test) {
        this.application = application;
        this.properties = properties;
        this.instance = instance;
        this.test = test;
        this.process = newProcess(instance, properties);
    }

    private static InstanceProcess newProcess(Instance instance, Map<String, String> properties) {
        return new InstanceProcess(instance, properties.containsKey(TestSetup.REPLAYED));
    }

    /**
     * Returns a factory for instances that start from the configuration of a running {@code @SpringBootTest}. They have
     * its profiles, imports and properties, and use its containers and databases, with the rows that these have now.
     * Each has its own mock beans, which are stubbed like those of the test.
     *
     * <p>The instances also use the test's beans of embedded Kafka, WireMock, MockWebServer, MockServer and GreenMail,
     * and its containers with {@code @ServiceConnection}, and do not stop them. They get the values of
     * {@code @DynamicPropertySource} and {@code DynamicPropertyRegistrar} from the test's context, so those methods do
     * not run again.
     *
     * <p>The test's own context, and other cached contexts on the same cluster, are paused from the first start until
     * the run ends. That stops their listener containers, Kafka Streams, input bindings, scheduled tasks and the
     * application's {@code Lifecycle} beans. Afterwards, a {@code @Scheduled} task waits for the rest of its delay, and
     * a cron task for its next time. If a bean does not start again, its context is discarded after the test.
     *
     * @param test the instance of the test class: {@code this}
     * @param properties as for {@link #of}; they override those of the test. {@code tidemark.shared} lists the names of
     *     further beans that the instances take from the test's context, such as a fake server
     * @throws IllegalArgumentException if Spring runs no context for the test
     * @throws IllegalStateException if the test method runs in a transaction
     */
    public static Factory ofTest(Object test, String... properties) {
        return ofTest(test, context -> {}, properties);
    }

    /**
     * Returns a factory like {@link #ofTest(Object, String...)}.
     *
     * @param atStart gets the context at each start, before its listeners start, for example to fill a fake
     */
    public static Factory ofTest(Object test, Consumer<ApplicationContext> atStart, String... properties) {
        Class<?> testClass = test instanceof Class<?> given ? given : test.getClass();
        Map<String, String> byKey = byKey(testClass, properties);
        OfTest running = new OfTest(TestSetup.contextOf(testClass), atStart);
        return instance -> new SpringBootPipeline(testClass, byKey, instance, running);
    }

    /**
     * Returns a factory for the instances of an application, in a test without {@code @SpringBootTest}. Its component
     * scan also finds a plain {@code @Configuration} among your test classes, so mark those as
     * {@code @TestConfiguration}.
     *
     * @param application the class with {@code @SpringBootApplication}
     * @param properties each as {@code key=value}; they override the application's files. A value may use the
     *     placeholders {@code tidemark.instance}, {@code tidemark.input}, {@code tidemark.output} and
     *     {@code tidemark.group}
     */
    public static Factory of(Class<?> application, String... properties) {
        Map<String, String> byKey = byKey(application, properties);
        return instance -> new SpringBootPipeline(application, byKey, instance, null);
    }

    private static Map<String, String> byKey(Class<?> application, String[] properties) {
        Map<String, String> byKey = new LinkedHashMap<>();
        for (int i = 0; i < properties.length; i++) {
            String[] parts = properties[i].replaceFirst("^--", "").split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new IllegalArgumentException("Property " + (i + 1) + " for " + application.getSimpleName()
                        + " must have the form key=value");
            }
            byKey.put(parts[0].strip(), parts[1].strip());
        }
        return byKey;
    }

    @Override
    public void start() {
        process = newProcess(instance, properties);
        try {
            process.run(this::startContext);
        } catch (RuntimeException | Error e) {
            process.end(false, () -> {});
            throw e;
        }
    }

    private void startContext() {
        InstanceContext outside = InstanceContext.of(instance);
        Path state = newFolder();
        try {
            ConfigurableApplicationContext context = test == null
                    ? startApplication(outside.run(), state)
                    : startLike(
                            test,
                            outside.run()
                                    .orElseThrow(
                                            () -> new IllegalStateException(
                                                    "SpringBootPipeline.ofTest needs an instance from ExactlyOnce or TestedApplication")),
                            state);
            running = new Running(context, StoppedListeners.in(context), state);
            ServiceBeans.announce(context, outside);
            if (context.getEnvironment().containsProperty("spring.kafka.producer.transaction-id-prefix")) {
                outside.onBootTransactions();
            }
            outside.onRoutable(() -> PropertyServers.routable(context.getEnvironment()));
            outside.onInfrastructure(() -> PropertyServers.infrastructure(context.getEnvironment()));
        } catch (RuntimeException | Error e) {
            FileSystemUtils.deleteRecursively(state.toFile());
            throw e;
        }
    }

    private ConfigurableApplicationContext startApplication(Optional<SharedRun> run, Path state) {
        SharedDatabases databases = run.filter(SharedRun::findsServices)
                .map(scope -> scope.part(
                        SharedDatabases.class,
                        List.of(application, instance.input()),
                        () -> new SharedDatabases(scope)))
                .orElse(null);
        SpringApplication boot = new SpringApplication(application);
        boot.setMainApplicationClass(application);
        boot.setRegisterShutdownHook(false);
        boot.setDefaultProperties(DEFAULTS);
        boot.addInitializers(context -> {
            reroute(context.getEnvironment());
            wire(context, List.of(properties, System.getProperties()), databases);
        });
        String[] arguments = overrides(state).entrySet().stream()
                .map(one -> "--" + one.getKey() + "=" + one.getValue())
                .toArray(String[]::new);
        return databases == null ? boot.run(arguments) : databases.start(() -> boot.run(arguments));
    }

    /** Returns what all instances of a test share in a run. */
    static TestSetup setupOf(
            Class<?> testClass, ConfigurableApplicationContext own, Map<String, String> properties, SharedRun scope) {
        String shared = properties.getOrDefault(SHARED, own.getEnvironment().getProperty(SHARED, ""));
        return scope.part(TestSetup.class, testClass, () -> new TestSetup(testClass, own, scope.cluster(), shared));
    }

    private ConfigurableApplicationContext startLike(OfTest test, SharedRun scope, Path state) {
        TestSetup setup = setupOf(application, test.context(), properties, scope);
        SharedDatabases databases =
                scope.part(SharedDatabases.class, application, () -> new SharedDatabases(scope).of(test.context()));
        Map<String, Object> all = setup.propertiesOf(instance);
        all.putAll(overrides(state));
        ConfigurableApplicationContext started = setup.start(
                instance.input(),
                context -> {
                    MutablePropertySources sources = context.getEnvironment().getPropertySources();
                    MapPropertySource ofTest = new MapPropertySource("Tidemark instance", all);
                    sources.addFirst(ofTest);
                    sources.addLast(new MapPropertySource("Tidemark defaults", DEFAULTS));
                    reroute(context.getEnvironment());
                    // The initializers of the test come later, and put their properties first.
                    Runnable putFirst = () -> {
                        sources.addFirst(ofTest);
                        reroute(context.getEnvironment());
                    };
                    BeforeDefinitions.add(context, putFirst);
                    context.addBeanFactoryPostProcessor(beans -> putFirst.run());
                    wire(context, List.of(properties, setup.otherClusters()), databases);
                },
                test.atStart());
        noteMockCalls = setup.watchMocks(started);
        if (properties.containsKey(TestSetup.REPLAYED)) {
            try {
                setup.manualStarts.startIn(started);
            } catch (RuntimeException e) {
                started.close();
                throw e;
            }
        }
        return started;
    }

    private void wire(
            ConfigurableApplicationContext context, List<Map<?, ?>> ofTest, @Nullable SharedDatabases databases) {
        process.watch(context);
        Wiring.addTo(context, instance, instance::addressOf, ofTest, databases);
        if (ByName.isPresent("org.springframework.kafka.event.KafkaEvent")) {
            endListeners = ListenerThreads.watch(context, KILLED_PHASE_MS);
        }
    }

    private static Path newFolder() {
        try {
            return Files.createTempDirectory("tidemark-streams-");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create a temporary folder for the state of Kafka Streams", e);
        }
    }

    private Map<String, Object> overrides(Path state) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("tidemark.instance", instance.number());
        all.put("tidemark.input", instance.input());
        all.put("tidemark.output", instance.output());
        all.put("tidemark.group", instance.group());
        // Instances on one machine cannot share these.
        all.put("server.port", 0);
        all.put("spring.kafka.streams.state-dir", state.toString());
        all.putAll(properties);
        return all;
    }

    /** Overrides Spring Boot's own properties for Kafka, and the management port. */
    private void reroute(ConfigurableEnvironment environment) {
        Map<String, Object> routed = new LinkedHashMap<>();
        instance.clientConfig().forEach((name, value) -> {
            if (!properties.containsKey("spring.kafka.properties." + name)) {
                routed.put("spring.kafka.properties." + name, value);
            }
        });
        for (String client : List.of("", "consumer.", "producer.", "streams.", "admin.")) {
            routed.put("spring.kafka." + client + "bootstrap-servers", instance.bootstrapServers());
            routed.put("spring.kafka." + client + "properties.bootstrap.servers", instance.bootstrapServers());
        }
        if (environment.getProperty("management.server.port", Integer.class, 0) > 0
                && !properties.containsKey("management.server.port")) {
            routed.put("management.server.port", 0);
        }
        environment.getPropertySources().addFirst(new MapPropertySource("Tidemark gateway", routed));
    }

    @Override
    public <T> T bean(Class<T> type) {
        return type == Serializers.class
                ? type.cast(new ConfiguredSerializers(context()))
                : context().getBean(type);
    }

    @Override
    public int port() {
        Integer port = context().getEnvironment().getProperty("local.server.port", Integer.class);
        if (port == null) {
            throw new IllegalStateException(
                    application.getSimpleName() + " has no web server. Call one of its beans: bean(type)");
        }
        return port;
    }

    private ConfigurableApplicationContext context() {
        Running now = running;
        if (now == null) {
            throw new IllegalStateException("The " + instance + " is not running");
        }
        return now.context();
    }

    /**
     * Returns true if the application has exited or closed its context, or an error has stopped a listener or Kafka
     * Streams.
     */
    @Override
    public boolean hasEnded() {
        Running now = running;
        return now != null
                && (process.exit.isCalled()
                        || !now.context().isActive()
                        || now.hasFailed().getAsBoolean());
    }

    @Override
    public void stop() {
        process.end(false, this::closeContext);
    }

    private void closeContext() {
        Running ending = running;
        running = null;
        if (ending != null) {
            try {
                noteMockCalls.run();
                noteMockCalls = () -> {};
                ending.context().close();
            } finally {
                endListeners = () -> {};
                FileSystemUtils.deleteRecursively(ending.state().toFile());
            }
        }
    }

    @Override
    public void kill() {
        process.end(true, this::killContext);
    }

    private void killContext() {
        Running ending = running;
        if (ending != null
                && ending.context().getBeanFactory().getSingleton("lifecycleProcessor")
                        instanceof DefaultLifecycleProcessor lifecycle) {
            lifecycle.setTimeoutPerShutdownPhase(KILLED_PHASE_MS);
        }
        try {
            if (ending != null) {
                endListeners.run();
            }
        } finally {
            closeContext();
        }
    }
}
