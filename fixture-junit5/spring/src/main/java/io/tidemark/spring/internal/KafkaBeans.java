package io.tidemark.spring.internal;

import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.kafka.config.KafkaListenerContainerFactory;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaResourceFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.core.RoutingKafkaTemplate;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Reroutes the clients of Spring for Apache Kafka. Loaded only if that library is there. */
final class KafkaBeans {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaBeans.class);
    private static final boolean HAS_STREAMS = ByName.isPresent("org.apache.kafka.streams.KafkaStreams");

    private final KafkaRoutes routes;
    private final Environment environment;

    KafkaBeans(KafkaRoutes routes, Environment environment) {
        this.routes = routes;
        this.environment = environment;
    }

    /** Also reroutes the factories in templates and containers, which need not be beans. */
    void reroute(String name, @Nullable Object bean) {
        if (bean instanceof ConsumerFactory<?, ?> factory) {
            rerouteFactory(name, factory, factory::getConfigurationProperties, factory::updateConfigs);
        } else if (bean instanceof ProducerFactory<?, ?> factory) {
            rerouteFactory(name, factory, factory::getConfigurationProperties, factory::updateConfigs);
        } else if (bean instanceof KafkaResourceFactory
                && ByName.read(bean, "getConfigurationProperties") instanceof Map<?, ?> config) {
            // KafkaAdmin, and the factory of share consumers.
            routes.reroute(name, config, changes -> rerouteResource(bean, changes));
        } else if (bean instanceof RoutingKafkaTemplate
                && ByName.field(bean, "factoryMatchers") instanceof Map<?, ?> all) {
            all.values().forEach(factory -> reroute(name, factory));
        } else if (bean instanceof KafkaTemplate<?, ?>) {
            Stream.of("producerFactory", "consumerFactory", "replyContainer")
                    .forEach(field -> reroute(name, ByName.field(bean, field)));
        } else if (bean instanceof KafkaListenerContainerFactory<?> || bean instanceof MessageListenerContainer) {
            Stream.of("consumerFactory", "shareConsumerFactory", "replyTemplate")
                    .forEach(field -> reroute(name, ByName.field(bean, field)));
        } else if (HAS_STREAMS && bean instanceof StreamsBuilderFactoryBean streams) {
            rerouteStreams(name, streams);
        }
    }

    private void rerouteFactory(
            String name, Object factory, Supplier<Map<String, Object>> config, Consumer<Map<String, Object>> update) {
        Map<String, Object> before;
        try {
            before = config.get();
        } catch (UnsupportedOperationException e) {
            LOG.warn("{} is not rerouted to the cluster of the test: it lacks getConfigurationProperties()", name);
            return;
        }
        boolean consumes = factory instanceof ConsumerFactory<?, ?>;
        boolean isOwn = routes.isOwn(before.get(KafkaRoutes.SERVERS));
        routes.reroute(name, before, changes -> {
            if (consumes && routes.bringsInput() && !before.containsKey("auto.offset.reset")) {
                changes.put("auto.offset.reset", "earliest");
            }
            if (factory instanceof KafkaResourceFactory resource) {
                update.accept(changes);
                // The supplier also overrides an address in the properties of a single listener.
                if (!isOwn || (consumes && !routes.mayConsumeElsewhere())) {
                    resource.setBootstrapServersSupplier(routes::servers);
                }
            } else if (!isOwn) {
                update.accept(changes);
            }
            routes.require(name, config.get());
        });
    }

    private void rerouteResource(Object factory, Map<String, Object> changes) {
        ((KafkaResourceFactory) factory).setBootstrapServersSupplier(routes::servers);
        if (changes.size() > 1 && ByName.field(factory, "configs") instanceof Map<?, ?> config) {
            ByName.call(config, "putAll", changes);
        }
    }

    private void rerouteStreams(String name, StreamsBuilderFactoryBean streams) {
        Properties config = streams.getStreamsConfiguration();
        if (config != null) {
            routes.reroute(name, config, changes -> {
                config.putAll(changes);
                config.keySet()
                        .removeIf(key -> key.toString().matches("(.*consumer|producer|admin)\\.bootstrap\\.servers"));
                String state = environment.getProperty("spring.kafka.streams.state-dir");
                if (state != null && environment.containsProperty(TestSetup.REPLAYED)) {
                    // The folder that the application names has the state after the test, and must keep it.
                    config.put("state.dir", state);
                } else if (state != null) {
                    config.putIfAbsent("state.dir", state);
                }
                streams.setStreamsConfiguration(config);
            });
        }
    }

    /**
     * Covers the binders of Spring Cloud Stream, whose beans are in contexts of their own. Their properties are rerouted
     * already, but code or the environment of such a context may name another cluster.
     */
    void watchBinders(ConfigurableListableBeanFactory beans) {
        String listener = "org.springframework.cloud.stream.binder.DefaultBinderFactory$Listener";
        if (ByName.isPresent(listener)) {
            beans.registerSingleton(
                    "io.tidemark.spring.binders",
                    ByName.callback(
                            listener,
                            arguments -> onBinder(
                                    "The binder " + arguments[0],
                                    ((ConfigurableApplicationContext) arguments[1]).getBeanFactory())));
        }
    }

    private void onBinder(String name, ConfigurableListableBeanFactory beans) {
        Object binder = beans.getSingleton("kafkaMessageChannelBinder");
        if (binder != null) {
            if (ByName.field(binder, "provisioningProvider.adminClientProperties") instanceof Map<?, ?> admin) {
                routes.require(name, admin);
            }
            reroute(name, ByName.read(binder, "getTransactionalProducerFactory"));
            ByName.call(
                    binder,
                    "addClientFactoryCustomizer",
                    ByName.callback(
                            "org.springframework.cloud.stream.binder.kafka.config.ClientFactoryCustomizer",
                            arguments -> reroute(name, arguments[0])));
        }
    }
}
