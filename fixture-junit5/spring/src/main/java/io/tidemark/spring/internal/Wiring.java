package io.tidemark.spring.internal;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Connects a context to the gateway of its instance: first its properties, then each bean as Spring has configured it. */
public final class Wiring implements BeanPostProcessor, PriorityOrdered {
    private final @Nullable KafkaBeans kafka;
    private final ServiceBeans services;
    private final RoutedDetails details;

    private Wiring(@Nullable KafkaBeans kafka, ServiceBeans services, RoutedDetails details) {
        this.kafka = kafka;
        this.services = services;
        this.details = details;
    }

    /**
     * Takes effect when the files of {@code @PropertySource} have been read, before the beans are defined. A second pass, before
     * the application has a bean, covers the properties that were added since.
     *
     * @param testProperties the properties in which the test may name a second cluster
     * @param databases null if embedded databases, schemas and HTTP services are left alone
     */
    public static void addTo(
            ConfigurableApplicationContext context,
            Pipeline.Instance instance,
            ServiceRoutes.Router router,
            List<Map<?, ?>> testProperties,
            @Nullable SharedDatabases databases) {
        if (databases != null) {
            databases.addTo(context);
        }
        ConfigurableEnvironment environment = context.getEnvironment();
        ServiceRoutes services = new ServiceRoutes(router, databases != null, InstanceContext.of(instance));
        BeforeDefinitions.add(context, () -> {
            try {
                Set<String> direct = directAddresses(environment);
                services.keep(direct);
                new RoutedProperties(environment, new KafkaRoutes(instance, testProperties, direct), services)
                        .reroute(databaseNameIn(environment));
            } catch (IllegalArgumentException e) {
                // A post-processor may still add the property. If none does, the second pass fails in the same way.
            }
        });
        context.addBeanFactoryPostProcessor(beans -> {
            RoutedProperties.removeFrom(environment);
            SecretProperties.note(environment);
            Set<String> direct = directAddresses(environment);
            String databaseName = databaseNameIn(environment);
            KafkaRoutes kafka = new KafkaRoutes(instance, testProperties, direct);
            services.keep(direct);
            new RoutedProperties(environment, kafka, services).reroute(databaseName);
            KafkaBeans kafkaBeans = null;
            if (ByName.isPresent("org.springframework.kafka.core.KafkaAdmin")) {
                kafkaBeans = new KafkaBeans(kafka, environment);
                kafkaBeans.watchBinders(beans);
                beans.registerSingleton(ListenerAddresses.class.getName(), new ListenerAddresses(kafka, beans));
                InstanceContext.of(instance)
                        .retryPauses()
                        .filter(pauses -> environment.getProperty(ShortWaits.PROPERTY, Boolean.class, true))
                        .ifPresent(pauses -> beans.registerSingleton(
                                ShortWaits.class.getName(),
                                new ShortWaits(
                                        pauses,
                                        beans,
                                        InstanceContext.of(instance).timers(),
                                        InstanceContext.of(instance)::onClients)));
            }
            beans.registerSingleton(
                    Wiring.class.getName(),
                    new Wiring(
                            kafkaBeans,
                            new ServiceBeans(services, databaseName, databases),
                            new RoutedDetails(kafka, services, databaseName, beans)));
        });
    }

    private static String databaseNameIn(Environment environment) {
        return environment.getProperty("spring.datasource.name", "database");
    }

    private static Set<String> directAddresses(Environment environment) {
        List<String> direct = Binder.get(environment)
                .bind("tidemark.direct", Bindable.listOf(String.class))
                .orElseGet(List::of);
        if (direct.isEmpty()) {
            return Set.of();
        }
        if (!KafkaRoutes.isAddress(direct)) {
            throw new IllegalArgumentException("tidemark.direct must list addresses as host:port, separated by commas");
        }
        return KafkaRoutes.addressesIn(direct);
    }

    /** Comes after the binding of {@code @ConfigurationProperties}, and before libraries wrap a bean. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        reroute(name, bean);
        return bean;
    }

    /** The initialization may have set an address, and the product of a {@code FactoryBean} comes only here. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        reroute(name, bean);
        return details.wrapped(name, bean);
    }

    private void reroute(String name, Object bean) {
        // The target of a scoped proxy is a bean too.
        if (!(bean instanceof ScopedObject)) {
            if (kafka != null) {
                kafka.reroute(name, bean);
            }
            services.reroute(name, bean);
        }
    }
}
