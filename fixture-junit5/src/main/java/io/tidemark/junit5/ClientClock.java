package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.ClientClockExtension;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Lets a test advance the clock of Kafka's clients, so that it need not wait for their timeouts. On a class, it applies to
 * all tests.
 *
 * <pre>{@code
 * @Test
 * @ClientClock
 * void orderTimesOut(Cluster cluster, Producer<String, String> producer) {
 *     Future<RecordMetadata> sent = producer.send(order); // its broker does not answer
 *     cluster.clock().withClients().advance(Duration.ofMinutes(2));
 *     assertThatThrownBy(sent::get).hasCauseInstanceOf(TimeoutException.class);
 * }
 * }</pre>
 *
 * <p>The test runs in a class loader that changes how the classes of kafka-clients and Kafka Streams read the time and wait.
 * This covers the clients that the application creates itself. The test's class is loaded there again, so its
 * {@code @BeforeAll} methods run once more for each such test. These tests share the clock, so they run one at a time.
 *
 * <p>Each test begins at the time of the system. Tidemark's own tests cover {@code delivery.timeout.ms},
 * {@code max.block.ms}, {@code default.api.timeout.ms}, {@code max.poll.interval.ms}, {@code auto.commit.interval.ms},
 * {@code metadata.max.age.ms} and {@code retry.backoff.ms}.
 *
 * @see io.tidemark.ClusterClock#withClients()
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(ClientClockExtension.class)
@ApiStatus.Stable
public @interface ClientClock {}
