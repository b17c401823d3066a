package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the configs of a group in {@link KafkaCluster#groups()}. The brokers keep these configs, so a consumer cannot set them.
 *
 * <pre>{@code
 * @KafkaCluster(groups = @Group(name = "workers", config = "share.isolation.level=read_committed"))
 * }</pre>
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface Group {
    /** The {@code group.id}. In a Spring test, it and the configs may have {@code ${...}}. */
    String name();

    /** Group configs, each as {@code name=value}, with Kafka's names. */
    String[] config();
}
