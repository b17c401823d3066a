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
 *
 * <p>As in Kafka, a share group stores its start offset only with its first acknowledgement. If all members leave
 * before that, or the partition gets a new leader, the group chooses its start offset again. With
 * {@code share.auto.offset.reset=latest}, it then skips the records that were written in between.
 *
 * <p>A share group moves the records that it gives up on to the topic in {@code errors.deadletterqueue.topic.name}
 * (KIP-1191). The name of that topic must begin with {@code dlq.}, and the topic needs the config
 * {@code errors.deadletterqueue.group.enable=true}.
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
