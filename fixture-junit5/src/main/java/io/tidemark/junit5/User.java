package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a user in {@link KafkaCluster#users()}.
 *
 * <pre>{@code
 * @KafkaCluster(security = Security.PLAIN, users = {@User("billing"), @User(value = "audit", password = "s3cret")})
 * }</pre>
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ApiStatus.Stable
public @interface User {
    /** The user's name. */
    String value();

    /** The user's password. The default is the name followed by {@code -secret}. */
    String password() default "";
}
