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
 * Records what a test sends to Kafka, and replays it from the same state once for each fault. The test fails unless the
 * faults were injected, and the application has written each table, topic and request exactly once, or as this
 * annotation allows. For a {@code @SpringBootTest}, this needs {@code tidemark-fixture-spring}.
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
 * <p>The method runs once, without a fault. The replays follow before {@code @AfterEach}, on copies of the cluster,
 * with new instances of the application: that of a {@code @SpringBootTest}, or those that the test has started with
 * {@code TestedApplication}. Their changes to databases are undone. {@link ReplayedStore} adds other stores.
 *
 * <p>A test that cannot be replayed fails with the reason. On a class, the annotation spares the tests that send
 * nothing. One on a method replaces that of its class. With {@code -Dtidemark.replay=true}, tests without it are
 * replayed too, and only reported.
 *
 * <p>All attributes take the names that the report prints: {@code bills}, {@code payment} or {@code POST /mails}.
 *
 * <h2>The input</h2>
 *
 * <p>A <i>burst</i> is the records that a test sends without waiting in between. Tidemark recognizes a wait by the
 * application's commit, or by a pause of 50 ms. Each record keeps its headers, partition and timestamp.
 *
 * <ul>
 *   <li>If a burst has a record twice, it is also replayed without the copy, because the copy could hide a loss.
 *   <li>If the application passes a record around until a later one comes, the two bursts are joined.
 *   <li>Rows that change between two bursts count as the test's, unless a replay writes them too. A table that the test
 *       writes while the application works is {@code NOT SEEN}, so wait for the application's commit first.
 *   <li>If a method publishes before it commits to the database, Tidemark delays the delivery by up to 100 ms, or 2 s
 *       for a Spring transaction, to save those rows too. With a slower commit or a replicated topic, that table can be
 *       {@code NOT SEEN}.
 *   <li>Let the test wait for an outbox relay that is not {@code @Scheduled}, or that is very quick. Otherwise the
 *       outbox can be {@code NOT SEEN}.
 *   <li>A listener bean that replies as a stub counts as part of the application, and gets faults too. If a Spring
 *       instance starts no listener and no Kafka Streams within 20 s, Tidemark starts those that the test has started
 *       by hand.
 *   <li>A Spring instance gets the address of the proxy also if it calls {@code getBrokersAsString()} of an embedded
 *       broker, or {@code getBootstrapServers()} of a container.
 *   <li>With the drop-in and without Spring, use {@code TestedApplication.on(DropIn.cluster())}, and close it in
 *       {@code @AfterEach}.
 * </ul>
 *
 * <h2>What is compared</h2>
 *
 * <p>A <i>place</i> is a table, a topic or a kind of HTTP request. A table that ends as it began in each replay, such
 * as an emptied outbox, has no row in the report. Trace headers, the headers of Spring's retry topics, and the
 * exception text in a dead letter are never compared. A request with a body above 64 KB is {@code NOT SEEN}, and so are
 * the requests of a replay that have more than 32 MB together.
 *
 * <ul>
 *   <li><b>HTTP.</b> A request has an effect only if its status is 2xx, 302 or 303. If two different requests share an
 *       {@code Idempotency-Key}, the second is {@code LOST}. Without that header, each element of a posted JSON array
 *       counts as a request. A {@code PUT} or {@code DELETE} changes nothing if it equals the last request to its
 *       resource. {@code DELETE /orders?id=7} and {@code DELETE /orders?id=8} name two resources, but the resource of
 *       {@code PUT /orders/7?status=PAID} is {@code /orders/7}.
 *   <li><b>Order.</b> If sending A fails, the sequence B, A, B counts as at least once, because the producer still
 *       delivers B. An order that varies even without a fault is not compared.
 *   <li><b>Dead letters.</b> If an order goes to {@code orders.DLT}, its payment may be missing, but not that of
 *       another order. Totals that include it are not checked, but its ids must agree between places. A topic with any
 *       name counts if the application copies input there only after a fault, and never reads it.
 *   <li><b>Retries without a fault.</b> If a stub always fails, each attempt may write the same row, and a fault
 *       changes the number of attempts. Fewer copies, or more with new ids, are then only reported as {@code NOT SEEN}.
 *       No copy at all is {@code LOST}, and so are fewer copies than equal input records. A retry shows as a record
 *       that is fetched again, a dead letter, or a failed HTTP request that is sent again. Without these, each copy is
 *       due.
 *   <li><b>Kafka Streams tables.</b> If the number of records in a topic varies without a fault, only the last record
 *       of each key counts. Unless they are sent in a Kafka transaction, the topic then gets {@code at least once} as a
 *       doubt.
 *   <li><b>Redis' {@code PUBLISH} and PostgreSQL's {@code NOTIFY}.</b> These messages are only counted. If one is
 *       missing, the result is {@code LOST}, and otherwise {@code NOT SEEN}.
 * </ul>
 *
 * <p>Generated ids and times are compared by these rules:
 *
 * <ul>
 *   <li>A value counts as generated if it differs between replays without a fault, and is a time or an id. Ids are
 *       UUIDs, numbers of at least 8 digits, random codes, serial numbers such as {@code INV-000001}, and the keys of
 *       new rows. An id may differ between replays, but must be consistent within each.
 *   <li>A time with microseconds must be consistent too, if two places have the same one without a fault. Its form does
 *       not count: {@code 10:15:00.120} equals {@code 10:15:00.12}, also as an array of Jackson or as seconds since
 *       1970, and a time equals its rounding to microseconds. A repeated record may have the time as a column has
 *       rounded it, to milliseconds or seconds.
 *   <li>A time is compared by its distance from the present. If a subscription ends in 60 days instead of 30, it is
 *       {@code CHANGED}. This finds a long period that is off by more than 15 hours, and a period of at least 10
 *       minutes that a kill has doubled. Other shifts are {@code NOT SEEN}. So are these two if an ignored field of the
 *       place has changed too, as the number of attempts does with a back-off. A field that normally holds the current
 *       time may have any time, and so may one whose distance varies without a fault.
 * </ul>
 *
 * <h2>What is reported</h2>
 *
 * <p>The column {@code overall} has the worst result of the chosen kinds. It is {@code NOT SEEN} if one of them is
 * unfinished, or if none applies. A kind {@code does not apply} if the application makes no request that it could
 * disturb. The cell {@code in another test} means that an earlier test with the same requests has had these faults.
 *
 * <ul>
 *   <li><b>Harm is confirmed.</b> The fault that is printed has caused the harm twice, and a replay without a fault in
 *       between has not. Harm that shows only once in four tries is a doubt, which {@link #notSeen} does not allow.
 *   <li><b>What varies without a fault affects only its own place.</b> A field that varies, or a row that keeps
 *       changing without input, makes its place {@code NOT SEEN}. The report has the line for {@link #ignoring}. The
 *       first replay can miss a row that changes less often than every few seconds. The undo may take a value of such
 *       a row, for example a lease, for that of another writer, and save the row in a file.
 *   <li><b>A dropped record is {@code LOST}.</b> If the application polls on without a commit, Tidemark repeats the
 *       fault and sends a further record to the same partition, to see whether it commits past the first. If the test
 *       has only one record, Tidemark sends a copy with another key and id, unless the application calls a service.
 *       Without a record that the application accepts, the result is a doubt.
 *   <li><b>An entry names a line of code or a cure only with evidence.</b> The thread at that line must have waited for
 *       a write to the harmed place, and the proxy must have seen the conditions of the cure.
 * </ul>
 *
 * <h2>When a replay ends</h2>
 *
 * <p>The <i>patience</i> is the setting {@code tidemark.replay.patience.seconds}. It begins again whenever some of the
 * missing output comes. After a fault, a replay waits for as long as the application makes progress, and then:
 *
 * <ul>
 *   <li>If the input is committed and the output is as expected, it waits for 150 ms, plus the longest time by which a
 *       write has followed the commit without a fault. A later write can be missed.
 *   <li>If the input is committed and the only difference is a repeated write, it waits for 1 s, plus twice the time of
 *       a replay without a fault. It reports the repeat even if a job would correct it later.
 *   <li>If output is missing, it waits for the patience, and restarts the application once. The wait is as short as for
 *       a repeat if the input is committed and no store can hold unfinished work, such as a row of an outbox. It is
 *       also short if the application has closed its consumers, or an earlier fault has left the same state.
 * </ul>
 *
 * <p>Missing output is {@code NOT SEEN} if a job may still finish it. So is output that comes only when Tidemark has
 * restarted a running application, because nothing may restart it in production.
 *
 * <p>Tidemark runs {@code @Scheduled} tasks at once if their period is within the patience. It waits in real time for
 * other timers, and for a task that writes to a compared place at every run. An outage ends when the tasks and Spring's
 * back-offs have had the attempts of 10 s. A task is slow if its period exceeds a sixth of the patience. Unless the
 * test has waited for a slow task, it is not run if it only writes tables, and harm to what it sends from memory is
 * only a doubt.
 *
 * <h2>How tests share a time limit</h2>
 *
 * <p>The following rules hold among the tests that a JVM is given at once. With several forks, Surefire gives a JVM one
 * class at a time, so early classes can use the whole limit. With {@code tidemark.evidence.directory=off}, each such
 * part has a limit of its own. When the time is over, Tidemark interrupts an application that is starting, and gives
 * one that is stopping 5 s more.
 *
 * <ul>
 *   <li>While later tests wait, the crashes of a test take at most half of the time that is left.
 *   <li>After the first quarter of the limit, a test gets its other kinds only while enough time is left for the
 *       crashes of the later tests. Tidemark estimates that from the number of later tests whose classes use Kafka or
 *       {@code @SpringBootTest}, and from the mean of the tests so far. One that has sent nothing counts with no time.
 *   <li>The kinds that a test guards with {@code @Replay} never give up their time, because the test would fail without
 *       them.
 * </ul>
 *
 * <p>Within a kind, the faults that did harm in the last run come first. Faults that leave the same state count as one,
 * such as kills after each {@code INSERT} of one transaction. A fault that did no harm to a {@code @Scheduled} relay in
 * one test is not repeated in the next, unless it is a kill. With {@code tidemark.replay.prune=false}, all are tried.
 */
@Target({ElementType.METHOD, ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(Replays.class)
@ApiStatus.Experimental
public @interface Replay {
    /**
     * Whether a doubt fails the test. A doubt is a result that a correct application can have too, but that may hide
     * harm: for example a shifted time, or a record that may have been dropped. The other attributes allow a doubt as
     * they allow any result of its kind.
     *
     * <p>With {@code false}, a doubt is only reported. Harm that is seen, and faults that were not injected, still fail
     * the test.
     */
    boolean strict() default true;

    /**
     * The kinds of faults that the test guards against. If it names none, those of its class count, or else all. A
     * replay does not try the outage of the brokers or the sequences of rebalances that {@code verify()} tries.
     *
     * <p>The test fails if no fault of such a kind could be injected, unless the kind does not apply to the
     * application. If none applies, the annotation of a method fails the test, and that of a class spares it. The
     * setting {@code tidemark.replay.faults} adds further kinds, whose harm is only reported.
     */
    FaultKind[] faults() default {};

    /** The topics, requests and tables in which an equal record, request or row may be repeated. */
    String[] atLeastOnce() default {};

    /** Whether the application may send an input record to a dead letter topic in place of processing it. */
    boolean deadLetters() default false;

    /**
     * What may stay without a guarantee, because it cannot be read, repeated or disturbed. Harm that is seen there
     * still fails, even if it is not confirmed, and so does a test in which nothing can be compared.
     */
    String[] notSeen() default {};

    /**
     * What is not compared: a whole place, or one field, as in {@code payment.attempts} or
     * {@code bills.header.traceparent}.
     */
    String[] ignoring() default {};
}
