package io.tidemark.spring;

import io.tidemark.junit5.DeclaredClusters;
import io.tidemark.junit5.OwnedClusters;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.TestPropertySourceUtils;

/**
 * Starts the clusters of one application context. Instances are equal if their clusters are, so that Spring gives test
 * classes with equal clusters the same context.
 *
 * @param declared the clusters that the test class declares
 */
record ClusterContextCustomizer(DeclaredClusters declared) implements ContextCustomizer {
    /** The name of the bean that contains the clusters of a context. */
    static final String CLUSTERS = "io.tidemark.spring.clusters";

    private static final String PROPERTIES = "Tidemark clusters";

    /** All properties with an address: Spring prefers those of consumers, producers and streams to the common one. */
    private static final String[] ADDRESS_PROPERTIES = {
        "spring.kafka.bootstrap-servers",
        "spring.kafka.consumer.bootstrap-servers",
        "spring.kafka.producer.bootstrap-servers",
        "spring.kafka.streams.bootstrap-servers"
    };

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        ApplicationContext parent = configuration.getParentApplicationContext();
        OwnedClusters clusters;
        if (parent != null && parent.containsBean(CLUSTERS)) {
            clusters = parent.getBean(CLUSTERS, OwnedClusters.class);
        } else {
            clusters = declared.start(context.getEnvironment()::resolvePlaceholders);
            own(context.getBeanFactory(), clusters);
        }
        addProperties(context.getEnvironment().getPropertySources(), clusters);
        context.addBeanFactoryPostProcessor(beans -> SecretProperties.note(context.getEnvironment()));
        clusters.byName().values().forEach(cluster -> RetriedRecords.reportTo(cluster, context));
        clusters.byName().values().forEach(cluster -> ContextClients.announceTo(cluster, context));
    }

    /**
     * Registers the clusters as the first beans. Spring destroys singletons in reverse order, so the application's
     * beans are closed before the clusters.
     */
    private static void own(ConfigurableListableBeanFactory beans, OwnedClusters clusters) {
        beans.registerSingleton(CLUSTERS, clusters);
        clusters.byName()
                .forEach((name, cluster) -> beans.registerSingleton(name.isEmpty() ? "kafkaCluster" : name, cluster));
        ((DefaultSingletonBeanRegistry) beans).registerDisposableBean(CLUSTERS, clusters::close);
    }

    /**
     * Adds the addresses and logins with a lower precedence than the test's inline properties, but a higher one than
     * files.
     */
    private static void addProperties(MutablePropertySources sources, OwnedClusters clusters) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (String property : ADDRESS_PROPERTIES) {
            properties.put(property, clusters.main().bootstrapServers());
        }
        // Spring passes these to every client of the application.
        clusters.main().clientConfig().forEach((name, value) -> {
            if (!name.equals("bootstrap.servers")) {
                properties.put("spring.kafka.properties." + name, value);
            }
        });
        clusters.byName().forEach((name, cluster) -> {
            if (!name.isEmpty()) {
                properties.put("tidemark." + name + ".bootstrap-servers", cluster.bootstrapServers());
            }
        });
        properties.putAll(clusters.addressesByProperty());
        MapPropertySource source = new MapPropertySource(PROPERTIES, properties);
        if (sources.contains(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME)) {
            sources.addAfter(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME, source);
        } else {
            sources.addFirst(source);
        }
    }
}
