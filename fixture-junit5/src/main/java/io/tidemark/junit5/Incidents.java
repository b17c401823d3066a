package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.IncidentsExtension;
import io.tidemark.settings.Incident;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Puts the tests of a class through {@linkplain Incident incidents} of their brokers, as {@code -Dtidemark.chaos=all} does for a whole
 * run. If that setting is given, it chooses the incidents instead. {@code @Incidents({})} spares a class or a method in any case.
 *
 * <pre>{@code
 * @Incidents
 * @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
 * class BillingTest {}
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(IncidentsExtension.class)
@ApiStatus.Stable
public @interface Incidents {
    /** The incidents; by default all. */
    Incident[] value() default {
        Incident.UNREPLICATED,
        Incident.UNANSWERED,
        Incident.REORDERED,
        Incident.COMMIT,
        Incident.REFUSED,
        Incident.RESTART
    };
}
