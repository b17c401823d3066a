package io.tidemark.spring;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.clients.LocalClients;
import io.tidemark.clients.LocalClients.SendBuffer;
import io.tidemark.clients.ProducerBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Shows assertions the clients of an application context. */
record ContextClients(ConfigurableApplicationContext context) implements LocalClients.Application {
    static void announceTo(Cluster cluster, ConfigurableApplicationContext context) {
        ClusterWork.localClients(cluster).add(new ContextClients(context));
    }

    /** MBeans are not enough: cached contexts give their producers the same id, and JMX shows only one of them. */
    @Override
    public List<SendBuffer> buffers() {
        List<SendBuffer> buffers = new ArrayList<>();
        for (Object factory : beansOf("org.springframework.kafka.core.ProducerFactory")) {
            if (ByName.field(factory, "producer") instanceof Producer<?, ?> producer) {
                buffers.add(new ProducerBuffer(producer).get());
            }
        }
        return buffers;
    }

    /** The beans count too, because an application may write JSON itself and send it as text. */
    @Override
    public List<Object> jsonMappers(boolean isKey) {
        Set<Object> mappers = new LinkedHashSet<>();
        try {
            FactorySerde.ofProducers(context, isKey, this::unwatched).forEach(serde -> addMapper(serde, mappers));
            FactorySerde.ofConsumers(context, isKey, this::unwatched).forEach(serde -> addMapper(serde, mappers));
        } catch (RuntimeException e) {
            // The context is closed, or a factory does not show its serializer. A field that is lost without it is
            // reported.
        }
        mappers.addAll(beansOf("tools.jackson.databind.ObjectMapper"));
        mappers.addAll(beansOf("com.fasterxml.jackson.databind.ObjectMapper"));
        return mappers.stream()
                .flatMap(mapper -> originalOf(mapper).stream())
                .distinct()
                .toList();
    }

    /** Returns the beans of a type as objects whose calls no test counts. */
    private Map<String, Object> unwatched(Class<?> type) {
        Map<String, Object> beans = new LinkedHashMap<>();
        created(type).forEach((name, bean) -> originalOf(bean).ifPresent(original -> beans.put(name, original)));
        return beans;
    }

    /** Returns the object behind proxies and spies; empty for a mock. */
    private static Optional<Object> originalOf(Object bean) {
        Object target = ByName.targetOf(bean);
        return ByName.isPresent("org.mockito.Mockito") ? MockBeans.originalOf(target) : Optional.of(target);
    }

    /** An assertion must not create a lazy bean or a prototype. */
    private Map<String, Object> created(Class<?> type) {
        Map<String, Object> beans = new LinkedHashMap<>();
        for (String name : context.getBeanNamesForType(type, false, false)) {
            if (context.getBeanFactory().containsSingleton(name)) {
                beans.put(name, context.getBean(name));
            }
        }
        return beans;
    }

    private void addMapper(FactorySerde serde, Set<Object> mappers) {
        Class<?> own = serde.isObject()
                ? serde.setting().getClass()
                : ClassUtils.resolveClassName(serde.className(), context.getClassLoader());
        for (Class<?> type = own; type != null; type = type.getSuperclass()) {
            if (ContextSerdes.hasMapper(type)) {
                Optional.ofNullable(ContextSerdes.mapperOf(
                                serde.isObject() ? serde.setting() : BeanUtils.instantiateClass(own), type))
                        .ifPresent(mappers::add);
            }
        }
    }

    private Collection<?> beansOf(String className) {
        return context.isActive() && ByName.isPresent(className)
                ? created(ClassUtils.resolveClassName(className, ByName.class.getClassLoader()))
                        .values()
                : List.of();
    }
}
