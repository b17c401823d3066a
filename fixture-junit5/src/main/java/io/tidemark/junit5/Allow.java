package io.tidemark.junit5;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Allows a user some operations, in {@link KafkaCluster#allow()}. The rights are in force before the first client
 * connects.
 *
 * <pre>{@code
 * @KafkaCluster(
 *         topics = @Topic(name = "orders"),
 *         allow = @Allow(user = "billing", operations = AclOperation.READ, topic = "orders", group = "billing"))
 * class BillingTest {}
 * }</pre>
 *
 * <p>A name that ends with {@code *} is a prefix, and {@code *} stands for all names. {@link io.tidemark.ClusterAccess}
 * changes rights during a test.
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface Allow {
    /** The name of the user. {@code ANONYMOUS} is the user of clients without a login, {@code *} stands for all users. */
    String user() default "*";

    /** The operations, for each of the resources below. */
    AclOperation[] operations();

    /** The name of a topic. */
    String topic() default "";

    /** The id of a group. */
    String group() default "";

    /** A transactional id. */
    String transactionalId() default "";

    /** Whether the operations are allowed on the cluster itself, for example {@code CREATE} for topics. */
    boolean cluster() default false;
}
