package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Configures an injected client with Kafka's settings. They override the fixture's defaults. Can also be used as a
 * meta-annotation.
 *
 * <pre>{@code
 * @Test
 * void reads(@ClientConfig({"group.id=billing", "max.poll.records=10"}) Consumer<String, String> consumer) {}
 * }</pre>
 */
@Target({ElementType.PARAMETER, ElementType.FIELD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface ClientConfig {
    /** The settings, each as {@code name=value}. */
    String[] value();
}
