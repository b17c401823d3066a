package io.tidemark.spring.internal;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.text.BooleanSetting;
import io.tidemark.junit5.internal.extension.DeclaredClusters;
import io.tidemark.junit5.internal.extension.OwnedClusters;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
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

    /** The property with which a test gives its application the one address that leads to all brokers, wherever they move. */
    private static final String ONE_ADDRESS = "tidemark.one-bootstrap-address";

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
        // Read first, so that a wrong value leaves no cluster running.
        boolean hasOneAddress = hasOneAddress(context.getEnvironment());
        OwnedClusters clusters;
        if (parent != null && parent.containsBean(CLUSTERS)) {
            clusters = parent.getBean(CLUSTERS, OwnedClusters.class);
        } else {
            clusters = declared.start(context.getEnvironment()::resolvePlaceholders);
            own(context.getBeanFactory(), clusters);
        }
        addProperties(context.getEnvironment(), clusters, hasOneAddress);
        context.addBeanFactoryPostProcessor(beans -> SecretProperties.note(context.getEnvironment()));
        clusters.byName().values().forEach(cluster -> RetriedRecords.reportTo(cluster, context));
        clusters.byName().values().forEach(cluster -> ContextClients.announceTo(cluster, context));
    }

    private static boolean hasOneAddress(ConfigurableEnvironment environment) {
        return BooleanSetting.parse(ONE_ADDRESS, environment.getProperty(ONE_ADDRESS, "false"));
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
    private static void addProperties(
            ConfigurableEnvironment environment, OwnedClusters clusters, boolean hasOneAddress) {
        Map<String, Object> properties = new LinkedHashMap<>(StoreProperties.replace(environment, clusters.main()));
        for (String property : ADDRESS_PROPERTIES) {
            properties.put(property, clusters.main().bootstrapServers());
        }
        // Spring passes these to every client of the application. A copy of its own store has the cluster's entries
        // too.
        clusters.main().clientConfig().forEach((name, value) -> {
            if (!name.equals("bootstrap.servers")) {
                properties.putIfAbsent("spring.kafka.properties." + name, value);
            }
        });
        clusters.byName().forEach((name, cluster) -> {
            if (!name.isEmpty()) {
                properties.put("tidemark." + name + ".bootstrap-servers", cluster.bootstrapServers());
            }
        });
        properties.putAll(clusters.addressesByProperty());
        if (hasOneAddress) {
            for (Cluster cluster : clusters.byName().values()) {
                String ofBrokers = cluster.bootstrapServers();
                String one = ClusterInternals.useOneAddress(cluster);
                properties.replaceAll((name, value) -> value.equals(ofBrokers) ? one : value);
            }
        }
        MutablePropertySources sources = environment.getPropertySources();
        MapPropertySource source = new MapPropertySource(PROPERTIES, properties);
        if (sources.contains(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME)) {
            sources.addAfter(TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME, source);
        } else {
            sources.addFirst(source);
        }
    }
}
