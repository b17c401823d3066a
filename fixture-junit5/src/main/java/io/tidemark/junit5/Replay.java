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
 * Records what a test sends to Kafka, and replays it from the same state once for each fault. The test fails unless the faults were
 * injected, and the application has written each table, topic and request exactly once, or as this annotation allows.
 * This needs {@code tidemark-chaos} on the class path, and for a {@code @SpringBootTest} also {@code tidemark-fixture-spring}.
 *
 * <pre>{@code
 * @Test
 * @Replay(faults = FaultKind.CRASH, atLeastOnce = "bills")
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
 * <p>A test that cannot be replayed fails with the reason. On a class, the annotation spares the tests that send nothing. One on a method
 * replaces that of its class. With {@code -Dtidemark.replay=true}, tests without it are replayed too, and only reported.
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
     * <p>With {@code false}, a doubt is only reported. Harm that is seen, and faults that were not injected, still fail the test.
     */
    boolean strict() default true;

    /**
     * The kinds of faults that the test guards against. If it names none, those of its class count, or else all.
     *
     * <p>The test fails if no fault of such a kind could be injected, unless the kind does not apply to the application. The setting
     * {@code tidemark.replay.faults} adds further kinds, whose harm is only reported.
     */
    FaultKind[] faults() default {};

    /** The topics, requests and tables in which an equal record, request or row may be repeated. */
    String[] atLeastOnce() default {};

    /** Whether the application may send an input record to a dead letter topic in place of processing it. */
    boolean deadLetters() default false;

    /**
     * What may stay without a guarantee, because it cannot be read, repeated or disturbed. Harm that is seen there still fails, and so
     * does a test in which nothing can be compared.
     */
    String[] notSeen() default {};

    /** What is not compared: a whole place, or one field, as in {@code payment.attempts} or {@code bills.header.traceparent}. */
    String[] ignoring() default {};
}
