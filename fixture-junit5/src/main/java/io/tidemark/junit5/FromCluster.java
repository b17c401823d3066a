package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Selects the cluster for a parameter or field when a test has several. A cluster is identified by its
 * {@link KafkaCluster#name()}, or by the name of the field that declares it.
 *
 * <pre>{@code
 * @Test
 * @KafkaCluster(name = "europe")
 * @KafkaCluster(name = "asia")
 * void mirrors(@FromCluster("europe") Producer<String, String> source, @FromCluster("asia") Consumer<String, String> sink) {}
 * }</pre>
 */
@Target({ElementType.PARAMETER, ElementType.FIELD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface FromCluster {
    /** The name of the cluster; empty for the nearest cluster, which is the default without this annotation. */
    String value() default "";
}
