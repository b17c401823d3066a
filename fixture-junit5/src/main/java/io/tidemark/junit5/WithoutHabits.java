package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.settings.Habit;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Spares a test some of the habits that {@code -Dtidemark.manners=worst} gives its clusters. Use it where the test itself
 * relies on a calm cluster, for example because it asserts exact offsets or leaders. On a class, it applies to all tests.
 *
 * <pre>{@code
 * @Test
 * @WithoutHabits(Habit.OFFSET_GAPS)
 * void orderIsCommitted(Cluster cluster) {
 *     assertThat(cluster.partition("orders", 0)).hasHighWatermark(1);
 * }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ApiStatus.Stable
public @interface WithoutHabits {
    /** The habits to leave out; all of them if it is empty. */
    Habit[] value() default {};
}
