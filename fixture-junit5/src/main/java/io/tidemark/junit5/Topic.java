package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Creates a topic: in {@link KafkaCluster#topics()} at the start of the cluster, or on a parameter or field that gets
 * the new topic's name as a {@code String} or the topic as a {@link io.tidemark.TopicHandle}.
 *
 * <pre>{@code
 * @Test
 * void sends(@Topic(partitions = 3) String topic, Producer<String, String> producer) throws Exception {
 *     producer.send(new ProducerRecord<>(topic, "value")).get();
 * }
 * }</pre>
 */
@Target({ElementType.PARAMETER, ElementType.FIELD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface Topic {
    /** The name of the topic; a random one by default. In a Spring test, it and the configs may have {@code ${...}}. */
    String name() default "";

    /** The number of partitions. */
    int partitions() default 1;

    /** The number of replicas. The default 0 means 3, or one per broker in a smaller cluster. */
    int replicationFactor() default 0;

    /**
     * The brokers of each partition, the preferred leader first. For example, {@code {"1,2", "2,3"}} puts partition 0
     * on brokers 1 and 2, and partition 1 on brokers 2 and 3. Replaces {@link #partitions()} and
     * {@link #replicationFactor()}.
     */
    String[] replicas() default {};

    /** Topic configs, each as {@code name=value}, with Kafka's names. */
    String[] config() default {};
}
