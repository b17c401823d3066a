package io.tidemark.spring.internal;

import java.util.List;
import java.util.function.BiConsumer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A field of Spring on which a verdict depends. {@link ByName#field} reads a missing field as null, so a verdict says what it cannot
 * see in a version that lacks one.
 *
 * @param type the name of its class, below {@code org.springframework}
 * @param unseen what is missed without it
 */
record AssumedField(String type, String name, String unseen) {
    private static final String INNER_CLIENTS = "Kafka clients whose factories are no beans";
    private static final String INNER_POOLS = "data sources inside of others";

    static final List<AssumedField> ALL = List.of(
            new AssumedField(
                    "beans.factory.support.FactoryBeanRegistrySupport",
                    "factoryBeanObjectCache",
                    "spies of repositories"),
            new AssumedField(
                    "scheduling.config.ScheduledTask",
                    "future",
                    "writes of the scheduled tasks in the test's own context"),
            new AssumedField("kafka.core.KafkaTemplate", "producerFactory", INNER_CLIENTS),
            new AssumedField("kafka.core.KafkaTemplate", "consumerFactory", INNER_CLIENTS),
            new AssumedField("kafka.core.RoutingKafkaTemplate", "factoryMatchers", INNER_CLIENTS),
            new AssumedField("kafka.config.AbstractKafkaListenerContainerFactory", "consumerFactory", INNER_CLIENTS),
            new AssumedField("kafka.config.AbstractKafkaListenerContainerFactory", "replyTemplate", INNER_CLIENTS),
            new AssumedField("kafka.listener.AbstractMessageListenerContainer", "consumerFactory", INNER_CLIENTS),
            new AssumedField("jdbc.datasource.DelegatingDataSource", "targetDataSource", INNER_POOLS),
            new AssumedField("jdbc.datasource.lookup.AbstractRoutingDataSource", "targetDataSources", INNER_POOLS),
            new AssumedField(
                    "jdbc.datasource.lookup.AbstractRoutingDataSource", "defaultTargetDataSource", INNER_POOLS),
            new AssumedField(
                    "jdbc.datasource.init.DataSourceInitializer",
                    "databasePopulator",
                    "changes by SQL scripts at each start"));

    /** Reports nothing if the application does not have the class. */
    void reportIfMissing(BiConsumer<String, String> notChecked) {
        String className = "org.springframework." + type;
        if (ByName.isPresent(className)
                && ReflectionUtils.findField(
                                ClassUtils.resolveClassName(className, ByName.class.getClassLoader()), name)
                        == null) {
            notChecked.accept(
                    unseen,
                    "this version of " + className + " has no field " + name + ", through which Tidemark finds them");
        }
    }
}
