package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The container of repeated {@link KafkaCluster} annotations. Repeat {@link KafkaCluster} instead of using it directly.
 *
 * <pre>{@code
 * @KafkaCluster(name = "europe")
 * @KafkaCluster(name = "asia", brokers = 3)
 * class MirrorTest {}
 * }</pre>
 */
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(KafkaClusterExtension.class)
@ApiStatus.Stable
public @interface KafkaClusters {
    KafkaCluster[] value();
}
