package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.requests.FaultKind;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Records what a test sends to Kafka, and replays it from the same state once for each fault. With {@link #strict}, the test fails unless
 * the application writes each table, topic and request exactly once, or as this annotation allows. Without it, a doubt is only reported.
 * This needs {@code tidemark-chaos} on the class path, and for a {@code @SpringBootTest} also {@code tidemark-fixture-spring}.
 *
 * <pre>{@code
 * @Test
 * @Replay(strict = true, faults = FaultKind.CRASH, atLeastOnce = "bills")
 * void paysAnOrder() {
 *     kafka.send("orders", "order-1", order);
 *     await().until(() -> payments.existsById("order-1"));
 * }
 * }</pre>
 *
 * <p>The method runs once, without a fault. The replays follow before {@code @AfterEach}, on copies of the cluster, with new
 * instances of the application: that of a {@code @SpringBootTest}, or those that the test has started with {@code
 * TestedApplication}. Their changes to databases are undone. {@link ReplayedStore} adds other stores.
 *
 * <p>A test that cannot be replayed fails with the reason. On a class, the annotation spares the tests whose method sends nothing. One on a
 * method replaces that of its class, but stays strict if that is. With {@code -Dtidemark.replay=true}, tests without it are replayed too,
 * and only reported.
 *
 * <p>All attributes take the names that the report prints: {@code bills}, {@code payment} or {@code POST /mails}.
 */
@Target({ElementType.METHOD, ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(Replays.class)
@ApiStatus.Experimental
public @interface Replay {
    /**
     * Whether a doubt fails the test. A doubt is a result that a correct application can have too, but that may hide harm: for example a
     * shifted time, or a record that may have been dropped. The other attributes allow a doubt as they allow any result of its kind.
     *
     * <p>A strict test also fails for all harm that is seen in a place of {@link #notSeen}, and if it has {@link KillEverywhere}, which
     * prevents its replay.
     */
    boolean strict() default false;

    /**
     * The kinds of faults that the test guards against. If it names none, those of its class count, or else all.
     *
     * <p>Only these are tried, unless the setting {@code tidemark.replay.faults} chooses the kinds for a whole run. Harm under any other
     * kind is then reported, and fails no test.
     */
    FaultKind[] faults() default {};

    /** The topics, requests and tables in which an equal record, request or row may be repeated. */
    String[] atLeastOnce() default {};

    /** Whether the application may send an input record to a dead letter topic in place of processing it. */
    boolean deadLetters() default false;

    /**
     * What may stay without a guarantee, because it cannot be read, repeated or disturbed. Harm that is seen there still fails.
     *
     * <p>Without {@link #strict}, such a place may have equal repeats. It may also have any harm if it differs without a fault in more
     * than the ids and times in its text: for example in a counter, a serial number or a binary id.
     */
    String[] notSeen() default {};

    /** What is not compared: a whole place, or one field, as in {@code payment.attempts} or {@code bills.header.traceparent}. */
    String[] ignoring() default {};
}
