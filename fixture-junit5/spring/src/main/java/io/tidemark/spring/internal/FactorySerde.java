package io.tidemark.spring.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * A serializer or deserializer that a client factory of Spring Kafka has.
 *
 * @param setting the object, its class, or the name of that
 * @param config the settings of the factory
 * @param declared the type of keys or values with which the factory's bean is declared; {@code Object} if it has none
 */
record FactorySerde(Object setting, Map<String, Object> config, Class<?> declared) {
    private static final String FACTORIES = "org.springframework.kafka.core.";

    /** Returns the serializer of each producer factory. */
    static List<FactorySerde> ofProducers(ConfigurableApplicationContext context, boolean isKey) {
        return ofProducers(context, isKey, context::getBeansOfType);
    }

    static List<FactorySerde> ofProducers(ConfigurableApplicationContext context, boolean isKey, Beans beans) {
        return of(context, beans, "ProducerFactory", isKey, (factory, config) -> {
            Object own = ByName.read(factory, isKey ? "getKeySerializer" : "getValueSerializer");
            return Stream.of(own != null ? own : config.get(isKey ? "key.serializer" : "value.serializer"));
        });
    }

    /** Returns the serializer of each {@code KafkaTemplate}, whose factory need not be a bean. */
    static List<FactorySerde> ofTemplates(ConfigurableApplicationContext context, boolean isKey) {
        Map<String, Object> factories = new LinkedHashMap<>();
        ByName.singletonsOf(context).forEach((name, bean) -> {
            if (ByName.typesOf(bean).contains("KafkaTemplate")) {
                factories.computeIfAbsent(name, first -> ByName.read(bean, "getProducerFactory"));
            }
        });
        factories.values().removeIf(factory -> !ByName.typesOf(factory).contains("DefaultKafkaProducerFactory"));
        return ofProducers(context, isKey, type -> factories);
    }

    /** Returns the deserializers of each consumer factory, also those inside an {@code ErrorHandlingDeserializer}. */
    static List<FactorySerde> ofConsumers(ConfigurableApplicationContext context, boolean isKey) {
        return ofConsumers(context, isKey, context::getBeansOfType);
    }

    static List<FactorySerde> ofConsumers(ConfigurableApplicationContext context, boolean isKey, Beans beans) {
        String part = isKey ? "key" : "value";
        return of(
                context,
                beans,
                "ConsumerFactory",
                isKey,
                (factory, config) -> Stream.of(
                                ByName.read(factory, isKey ? "getKeyDeserializer" : "getValueDeserializer"),
                                config.get("spring.deserializer." + part + ".delegate.class"),
                                config.get(part + ".deserializer"))
                        .filter(Objects::nonNull)
                        .map(one -> one.getClass().getSimpleName().equals("ErrorHandlingDeserializer")
                                ? Objects.requireNonNullElse(ByName.field(one, "delegate"), one)
                                : one));
    }

    /** Finds the factories by the names of their beans. */
    interface Beans {
        Map<String, ?> ofType(Class<?> type);
    }

    private interface Settings {
        Stream<@Nullable Object> of(Object factory, Map<String, Object> config);
    }

    @SuppressWarnings("unchecked") // Both kinds of factories declare this type for their settings.
    private static List<FactorySerde> of(
            ConfigurableApplicationContext context, Beans beans, String kind, boolean isKey, Settings settings) {
        List<FactorySerde> all = new ArrayList<>();
        if (ByName.isPresent(FACTORIES + kind)) {
            Class<?> type = ClassUtils.resolveClassName(FACTORIES + kind, ByName.class.getClassLoader());
            beans.ofType(type).forEach((name, factory) -> {
                Map<String, Object> config = (Map<String, Object>)
                        Objects.requireNonNullElse(ByName.read(factory, "getConfigurationProperties"), Map.of());
                ResolvableType bean = context.containsBeanDefinition(name)
                        ? context.getBeanFactory().getMergedBeanDefinition(name).getResolvableType()
                        : ResolvableType.NONE;
                Class<?> declared = bean.as(type).getGeneric(isKey ? 0 : 1).toClass();
                settings.of(factory, config)
                        .filter(Objects::nonNull)
                        .forEach(setting -> all.add(new FactorySerde(setting, config, declared)));
            });
        }
        return all;
    }

    String className() {
        return setting instanceof String name
                ? name.strip()
                : (setting instanceof Class<?> type ? type : setting.getClass()).getName();
    }

    /** Returns true if the application has created the object itself. */
    boolean isObject() {
        return !(setting instanceof String || setting instanceof Class<?>);
    }
}
