package io.tidemark.spring.internal;

import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** The properties that code has given to the context of a test. That code may start a server or draw a name, so its results are reused. */
final class TestProperties {
    /** Those of dynamic properties, Testcontainers, {@code TestPropertyValues}, Spring Cloud Contract and {@code @KafkaCluster}. */
    private static final List<String> SOURCES = List.of(
            "Dynamic Test Properties",
            "testcontainersPropertySource",
            "test",
            "wiremock",
            "Tidemark clusters",
            TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME);

    private static final String EMBEDDED_BROKERS = "spring.embedded.kafka.brokers";

    private final Map<String, Object> values = new LinkedHashMap<>();

    TestProperties(ConfigurableEnvironment test) {
        for (PropertySource<?> source : test.getPropertySources()) {
            if (SOURCES.contains(source.getName()) && source instanceof EnumerablePropertySource<?> listed) {
                Stream.of(listed.getPropertyNames()).forEach(key -> values.computeIfAbsent(key, listed::getProperty));
            }
        }
        values.computeIfAbsent(EMBEDDED_BROKERS, test::getProperty);
    }

    /** Returns them with the address of the instance's gateway in place of that of the cluster. */
    Map<String, Object> of(Pipeline.Instance instance) {
        InstanceContext outside = InstanceContext.of(instance);
        Map<String, Object> routed = new LinkedHashMap<>(values);
        routed.replaceAll((key, value) ->
                key.equals(EMBEDDED_BROKERS) || isCluster(value, outside) ? instance.bootstrapServers() : value);
        return routed;
    }

    private static boolean isCluster(Object value, InstanceContext outside) {
        return KafkaRoutes.addressesIn(value).stream()
                .allMatch(address -> address.matches("[\\w.-]+:\\d{1,5}")
                        && HostPort.tryParse(address)
                                .filter(one -> outside.isOfCluster(one.port()))
                                .isPresent());
    }
}
