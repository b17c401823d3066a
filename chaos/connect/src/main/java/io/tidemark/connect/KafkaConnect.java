package io.tidemark.connect;

import io.tidemark.broker.types.ApiStatus;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the workers of Kafka Connect for a parameter or field of the type {@link ConnectHandle}. The annotation is on
 * that parameter or field, or on the method or a class around it; the nearest one applies.
 *
 * <pre>{@code
 * void writesTheLedger(@KafkaConnect(plugins = LedgerSink.class) ConnectHandle connect) {
 *     connect.create("ledger", LedgerSink.class, Map.of("topics", "orders"));
 * }
 * }</pre>
 *
 * <p>The workers start when they are first injected, and run until the cluster is reset or closed. Tests with the same
 * cluster and the same settings share them.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD, ElementType.PARAMETER})
@ApiStatus.Stable
public @interface KafkaConnect {
    /** The number of distributed workers, from 1 to 16. */
    int workers() default 1;

    /** True for one standalone worker. */
    boolean standalone() default false;

    /** Plugins from the class path of the test: see {@link Connect#plugins}. */
    Class<?>[] plugins() default {};

    /** Folders with plugins, relative to the working directory: see {@link Connect#pluginPath}. */
    String[] pluginPath() default {};

    /** Configs of the workers, each as {@code name=value}. */
    String[] config() default {};
}
