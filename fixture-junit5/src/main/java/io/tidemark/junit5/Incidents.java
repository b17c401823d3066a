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
 * Puts the tests of a class through {@linkplain Incident incidents} of their brokers, as {@code -Dtidemark.chaos=all}
 * does for a whole run. If that setting is given, it chooses the incidents instead. {@code @Incidents({})} turns them
 * off for a class or a method, whatever that setting says.
 *
 * <pre>{@code
 * @Incidents
 * @KafkaCluster(brokers = 3, topics = @Topic(name = "orders"))
 * class BillingTest {}
 * }</pre>
 *
 * <h2>Which test gets which incident</h2>
 *
 * <p>Each row of the report gets each incident once. A row is a group, or a producer with its settings. A producer has
 * the name of its bean or of the class that creates it, or else its client id. It gets a row of its own for each value
 * of {@code acks}, idempotence, transactions and {@code retries}, and each client gets one for each number of brokers.
 * The first incident of a producer is the one that its settings make most dangerous, such as {@code unreplicated} for
 * {@code acks=1}.
 *
 * <p>Most tests end a moment before the application commits. Tidemark therefore waits up to a second after the test
 * method for a commit that has not had its incident. A group that has had no {@code restart} then gets one. While an
 * incident lasts, Tidemark's assertions on its cluster wait, also those of a parallel test.
 *
 * <p>Each JVM of a run knows the incidents of the JVMs that have ended. Forks or tests that run at the same time may
 * try the same incident. A JVM that ends before any incident has hit a client fails the run if the application has
 * written or read a record, or if the drop-in has left a Kafka fixture to the original. Tests with
 * {@code @Incidents({})} count for neither, and tests with faults of their own do not count for the first.
 *
 * <h2>A cluster with one broker</h2>
 *
 * <p>A client that loses its only broker forgets all topics, which it does not with three brokers. So an only broker
 * stays up, and responds with the error that the client would conclude from a crash: NETWORK_EXCEPTION to a write, and
 * NOT_COORDINATOR to a commit. It does go down for {@code restart}, for the acknowledgement of a share group, and to
 * lose a write with {@code acks=0} or {@code acks=1} in a power loss. With {@code flush.messages=1}, no write can be
 * lost, so {@code unreplicated} does not hit a producer with {@code acks=1}.
 *
 * <h2>What the report and the failure say</h2>
 *
 * <ul>
 *   <li>A send belongs to the application if its thread polls outside of test code. Otherwise the nearest caller
 *       outside of the JDK, Kafka and the frameworks decides, or else the code that has created the producer. Test code
 *       lies in a folder such as {@code target/test-classes}, or in a {@code -tests.jar}.
 *   <li>If a producer cannot be observed, a batch that was refused counts as dropped unless it comes again, or a group
 *       reads its records again.
 *   <li>Repeated deliveries to a share group are not counted.
 *   <li>The facts of an incident are added to the message of the test's exception. They are a suppressed exception if
 *       that exception cannot be copied, or comes after the test method as with soft assertions. Under other runners
 *       than Jupiter, only the console and the report have them.
 * </ul>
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
