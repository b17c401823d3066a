package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.Replays;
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
 * For a {@code @SpringBootTest}, this needs {@code tidemark-fixture-spring}.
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
 *
 * <h2>What is compared</h2>
 *
 * <ul>
 *   <li><b>Order.</b> If sending A fails, the sequence B, A, B counts as at least once, because the producer still delivers B. An order
 *       that varies even without a fault is not compared.
 *   <li><b>Dead letters.</b> If an order goes to {@code orders.DLT}, its payment may be missing, but not that of another order. Totals
 *       that include it are not checked, but its ids must agree between places. A topic with any name counts if the application copies
 *       input there only after a fault, and never reads it.
 *   <li><b>Retries without a fault.</b> If a stub always fails, each attempt may write the same row, and a fault changes the number of
 *       attempts. Fewer copies, or more with new ids, are then only reported as {@code NOT SEEN}. No copy at all is {@code LOST}, and so
 *       are fewer copies than equal input records. A retry shows as a record that is fetched again, a dead letter, or a failed HTTP
 *       request that is sent again. Without these, each copy is due.
 *   <li><b>Kafka Streams tables.</b> If the number of records in a topic varies without a fault, only the last record of each key
 *       counts. Unless they are sent in a Kafka transaction, the topic then gets {@code at least once} as a doubt.
 *   <li><b>Redis' {@code PUBLISH} and PostgreSQL's {@code NOTIFY}.</b> These messages are only counted. If one is missing, the result is
 *       {@code LOST}, and otherwise {@code NOT SEEN}.
 * </ul>
 *
 * <p>Generated ids and times are compared by these rules:
 *
 * <ul>
 *   <li>A value counts as generated if it differs between replays without a fault, and is a time or an id. Ids are UUIDs, numbers of at
 *       least 8 digits, random codes, serial numbers such as {@code INV-000001}, and the keys of new rows. An id may differ between
 *       replays, but must be consistent within each.
 *   <li>A time with microseconds must be consistent too, if two places have the same one without a fault. Its form does not count:
 *       {@code 10:15:00.120} equals {@code 10:15:00.12}, also as an array of Jackson or as seconds since 1970, and a time equals its
 *       rounding to microseconds. A repeated record may have the time as a column has rounded it, to milliseconds or seconds.
 *   <li>A time is compared by its distance from the present. If a subscription ends in 60 days instead of 30, it is {@code CHANGED}.
 *       This finds a long period that is off by more than 15 hours, and a period of at least 10 minutes that a kill has doubled. Other
 *       shifts are {@code NOT SEEN}. So are these two if an ignored field of the place has changed too, as the number of attempts does
 *       with a back-off. A field that normally holds the current time may have any time, and so may one whose distance varies without a
 *       fault.
 * </ul>
 *
 * <h2>What is reported</h2>
 *
 * <ul>
 *   <li><b>Harm is confirmed.</b> The fault that is printed has shown it twice, around a replay without a fault that has not. Harm that
 *       shows only once in four tries is a doubt, which {@link #notSeen} does not allow.
 *   <li><b>Noise takes only its own place.</b> A field that varies without a fault, or a row that keeps changing without input, makes its
 *       place {@code NOT SEEN}. The report has the line for {@link #ignoring}.
 *   <li><b>A record that the test sends twice is also replayed once,</b> because the copy could hide a loss.
 * </ul>
 *
 * <h2>When a replay ends</h2>
 *
 * <p>A replay waits only for what is lacking. Once the input is committed and each write of a replay without a fault was made, a surplus is
 * reported after a brief wait, even if a job corrects it later. Rows that a replay without a fault deletes or completes, as in an outbox,
 * get the patience. The table under "Waits" on the manual's page about replays lists all cases.
 *
 * <h2>How tests share a time limit</h2>
 *
 * <ul>
 *   <li>While later tests wait, the crashes of a test take at most half of the time that is left.
 *   <li>After the first quarter of the limit, a test gets its other kinds only while enough time is left for the crashes of the later
 *       tests. Tidemark estimates that from the number of later tests whose classes use Kafka or {@code @SpringBootTest}, and from
 *       the mean of the tests so far. One that has sent nothing counts with no time.
 *   <li>The kinds that a test guards with {@code @Replay} never give up their time, because the test would fail without them.
 * </ul>
 *
 * <p>Within a kind, the faults that did harm in the last run come first. Faults that leave the same state count as one, such as kills
 * after each {@code INSERT} of one transaction. A fault that did no harm to a {@code @Scheduled} relay in one test is not repeated in
 * the next, unless it is a kill. With {@code tidemark.replay.prune=false}, all are tried.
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
     * <p>The test fails if no fault of such a kind could be injected, unless the kind does not apply to the application. If none
     * applies, the annotation of a method fails the test, and that of a class spares it. The setting
     * {@code tidemark.replay.faults} adds further kinds, whose harm is only reported.
     */
    FaultKind[] faults() default {};

    /** The topics, requests and tables in which an equal record, request or row may be repeated. */
    String[] atLeastOnce() default {};

    /** Whether the application may send an input record to a dead letter topic in place of processing it. */
    boolean deadLetters() default false;

    /**
     * What may stay without a guarantee, because it cannot be read, repeated or disturbed. Harm that is seen there still fails, even
     * if it is not confirmed, and so does a test in which nothing can be compared.
     */
    String[] notSeen() default {};

    /** What is not compared: a whole place, or one field, as in {@code payment.attempts} or {@code bills.header.traceparent}. */
    String[] ignoring() default {};
}
