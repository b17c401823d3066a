package io.tidemark.spring.internal;

import io.tidemark.broker.types.HostPort;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/** Wraps Spring Boot's {@code ConnectionDetails}, so that they return rerouted addresses. */
final class RoutedDetails {
    /** Migrations and telemetry are no steps of an application. Redis is rerouted in its connection factory. */
    private static final List<String> KINDS = List.of(
            "Kafka",
            "Jdbc",
            "R2dbc",
            "Mongo",
            "Rabbit",
            "Elasticsearch",
            "Cassandra",
            "Neo4j",
            "ActiveMQ",
            "Artemis",
            "Ldap");

    private static final List<String> DISCOVERING = List.of("Couchbase", "Hazelcast", "Pulsar");

    /** Their properties are rerouted. */
    private static final Pattern FROM_PROPERTIES =
            Pattern.compile("org\\.springframework\\..*\\.Properties(Kafka|Jdbc).*");

    private static final Pattern ADDRESS_GETTER = Pattern.compile(
            "get(.*Ur[il]s?|.*Address(es)?|Nodes|ContactPoints|ConnectionString|ConnectionFactoryOptions)");

    private final KafkaRoutes kafka;
    private final ServiceRoutes services;
    private final String databaseName;
    private final ConfigurableListableBeanFactory beans;
    private final Map<String, String> beansByName = new ConcurrentHashMap<>();

    RoutedDetails(
            KafkaRoutes kafka, ServiceRoutes services, String databaseName, ConfigurableListableBeanFactory beans) {
        this.kafka = kafka;
        this.services = services;
        this.databaseName = databaseName;
        this.beans = beans;
    }

    /** Returns any other bean as it is. */
    Object wrapped(String beanName, Object bean) {
        Set<String> types = ByName.interfacesOf(bean);
        if (!types.contains("ConnectionDetails")
                || FROM_PROPERTIES.matcher(bean.getClass().getName()).matches()) {
            return bean;
        }
        if (DISCOVERING.stream().anyMatch(one -> types.contains(one + "ConnectionDetails"))) {
            services.leave(beanName, "Its client learns addresses from the server");
        }
        String kind = KINDS.stream()
                .filter(one -> types.contains(one + "ConnectionDetails"))
                .findFirst()
                .orElse("");
        if (kind.isEmpty()) {
            return bean;
        }
        boolean needsClass = !isDeclaredAsInterface(beanName);
        boolean isFinal = Modifier.isFinal(bean.getClass().getModifiers());
        if (needsClass && isFinal && !bean.getClass().getName().startsWith("org.springframework.")) {
            // The factories and data sources that are built from these two are rerouted themselves.
            if (!kind.equals("Kafka") && !kind.equals("Jdbc")) {
                services.leave(beanName, "Its class is final. Declare the bean as " + kind + "ConnectionDetails");
            }
            return bean;
        }
        String name = kind.endsWith("dbc") ? databaseName : kind.toLowerCase(Locale.ROOT);
        return proxy(uniqueName(name, beanName), bean, needsClass && !isFinal);
    }

    private String uniqueName(String name, String beanName) {
        return beansByName.computeIfAbsent(name, _ -> beanName).equals(beanName) ? name : beanName;
    }

    private boolean isDeclaredAsInterface(String beanName) {
        if (beans.containsBeanDefinition(beanName)
                && beans.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition) {
            Method factory = definition.getResolvedFactoryMethod();
            return factory == null
                    ? definition.hasBeanClass() && definition.getBeanClass().isInterface()
                    : factory.getReturnType().isInterface();
        }
        return false;
    }

    private Object proxy(String name, Object details, boolean needsClass) {
        ProxyFactory proxy = new ProxyFactory(details);
        proxy.setProxyTargetClass(needsClass);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result == null ? null : answer(name, call.getMethod(), result);
        });
        return proxy.getProxy();
    }

    private Object answer(String name, Method getter, Object result) {
        if (getter.getName().endsWith("BootstrapServers") && result instanceof List<?>) {
            return kafka.stays(name, result) ? result : List.of(kafka.servers().split(","));
        }
        if (getter.getReturnType().getName().endsWith("KafkaConnectionDetails$Configuration")) {
            return proxy(name, result, false);
        }
        return ADDRESS_GETTER.matcher(getter.getName()).matches() ? rerouted(name, result) : result;
    }

    private Object rerouted(String name, Object address) {
        if (address instanceof String url) {
            return services.reroutedIfPossible(name, url);
        }
        if (address instanceof String[] urls) {
            return Stream.of(urls)
                    .map(url -> services.reroutedIfPossible(name, url))
                    .toArray(String[]::new);
        }
        if (address instanceof List<?> list) {
            return list.stream().map(one -> rerouted(name, one)).toList();
        }
        if (address instanceof Record) {
            return reroutedNode(name, address);
        }
        return switch (address.getClass().getSimpleName()) {
            case "URI", "ConnectionString" ->
                create(
                        address.getClass(),
                        new Class<?>[] {String.class},
                        services.reroutedIfPossible(name, address.toString()));
            case "ConnectionFactoryOptions" -> reroutedOptions(name, address);
            default -> address;
        };
    }

    /** Spring Boot's records for a node begin with its host and its port. */
    private Object reroutedNode(String name, Object node) {
        RecordComponent[] parts = node.getClass().getRecordComponents();
        Object[] values =
                Stream.of(parts).map(part -> ByName.read(node, part.getName())).toArray();
        if (values.length > 1 && values[0] instanceof String host && values[1] instanceof Integer port && port > 0) {
            InetSocketAddress other = services.addressOf(name, host, port);
            values[0] = other.getHostString();
            values[1] = other.getPort();
            return create(
                    node.getClass(),
                    Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new),
                    values);
        }
        services.leave(name, "It has no host and port");
        return node;
    }

    private static Object create(Class<?> type, Class<?>[] parameters, Object... arguments) {
        try {
            return BeanUtils.instantiateClass(type.getDeclaredConstructor(parameters), arguments);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Cannot create a " + type.getName() + " with another address", e);
        }
    }

    /** Goes through an R2DBC URL, which gives the default port of the driver. */
    private Object reroutedOptions(String name, Object options) {
        UnaryOperator<String> value =
                key -> Objects.toString(ByName.call(options, "getValue", option(options, key)), "");
        String url = "r2dbc:" + joined(value.apply("DRIVER"), value.apply("PROTOCOL")) + "://"
                + joined(value.apply("HOST"), value.apply("PORT"));
        String other = services.reroutedIfPossible(name, url);
        if (other.equals(url)) {
            return options;
        }
        String hosts = other.substring(other.indexOf("//") + 2);
        HostPort last = HostPort.parse(hosts);
        Object builder = Objects.requireNonNull(ByName.call(options, "mutate"));
        ByName.call(builder, "option", option(options, "HOST"), hosts.contains(",") ? hosts : last.host());
        ByName.call(builder, "option", option(options, "PORT"), last.port());
        return Objects.requireNonNull(ByName.call(builder, "build"));
    }

    private static Object option(Object options, String constant) {
        return Objects.requireNonNull(ByName.field(options, constant));
    }

    private static String joined(String first, String second) {
        return second.isEmpty() ? first : first + ":" + second;
    }
}
