package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Injects the cluster's bootstrap servers: as a {@code String}, or as a {@code Map<String, String>} or
 * {@code Properties} with one entry.
 *
 * <pre>{@code
 * @Test
 * void starts(@BootstrapServers String address, @BootstrapServers(property = "kafka.address") Map<String, String> settings) {
 *     application.start(settings);
 * }
 * }</pre>
 */
@Target({ElementType.PARAMETER, ElementType.FIELD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface BootstrapServers {
    /**
     * The name of the listener whose address is injected, from {@link KafkaCluster#listeners()} or
     * {@link KafkaCluster#advertisedListeners()}; empty for the default listener.
     */
    String listener() default "";

    /** The key of the address in a {@code Map} or {@code Properties}. */
    String property() default "bootstrap.servers";
}
