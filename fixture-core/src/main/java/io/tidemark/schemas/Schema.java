package io.tidemark.schemas;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A schema that is registered before the first test. Several schemas of one subject become its versions, in order.
 *
 * <pre>{@code
 * @KafkaCluster(schemas = @Schema(subject = "orders-value", file = "schemas/order.avsc"))
 * }</pre>
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface Schema {
    /** The subject. By default, serializers use the name of the topic with {@code -key} or {@code -value}. */
    String subject();

    /** A resource on the class path, or else a file. It ends with {@code .avsc}, {@code .json} or {@code .proto}. */
    String file();

    /** References to the latest versions of subjects that are declared before, each as {@code name=subject}. */
    String[] references() default {};
}
