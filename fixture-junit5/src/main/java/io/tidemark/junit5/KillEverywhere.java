package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import io.tidemark.junit5.internal.extension.KillInvocations;
import io.tidemark.requests.ClientFault;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Repeats a test, kills its application at another request each time, and starts it again. The test must pass wherever
 * the application is killed. {@code @Test} is not needed; with it, the
 * test runs once more without a kill.
 *
 * <pre>{@code
 * @KillEverywhere(client = "billing")
 * @KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "bills")})
 * void ordersAreBilled(Cluster cluster, Producer<String, String> producer, TestedApplication application) {
 *     producer.send(new ProducerRecord<>("orders", "order-0"));
 *     application.start(servers -> new Billing(servers));
 *     assertThat(cluster.topic("bills")).eventually().containsValues("order-0");
 * }
 * // [1] without a kill; [2] killed before PRODUCE 1; [3] killed after PRODUCE 1; [4] killed after OFFSET_COMMIT 1
 * }</pre>
 *
 * <p>The test method starts the application with its parameter {@code TestedApplication}, so that it can be started
 * again. The application connects to the address that it gets there. It must not be started before the method, and the
 * method must not keep an object of the application, since that would be the killed one.
 *
 * <p>The first run has no kill. It records the requests with which the application changes something: it writes, commits
 * or begins a transaction. The other runs kill it before the first of them and after each one. After a kill, nothing
 * that the application does reaches the cluster. Its memberships and open transactions end at once, as if their timeouts
 * had passed, unless a transaction has a timeout above 60 seconds.
 * Requests to a database count too, if the application got its URL from {@code Pipeline.Instance.jdbcUrl}.
 *
 * <p>An assertion on a topic that one more record can make false, such as {@code hasValues} or {@code hasRecords}, is checked again
 * when the restarted application has finished its work. One that the test outdates by more input waits for that application
 * before the test goes on. An assertion on the end of a partition, such as {@code hasHighWatermark}, then fails if there are more
 * committed records than fit below that offset. Other assertions, also those on a list that the test has read from a topic, run only once.
 *
 * <p>The run without a kill fails if such an assertion becomes false, unless the test has outdated it. A test does that if it afterwards
 * writes a record, starts or stops an instance, causes a fault, advances the clock, or asserts on the later state of the same topic. Other
 * actions are not seen, such as a call of the application or a write to its database. So an assertion that is already false when the test
 * method ends fails only if its topic has two records with the same key and value. After such an action, assert on its result in that topic.
 *
 * <p>To check a database, empty its tables at the start of the test, because the test runs many times. Before you read them, wait for
 * the offset commit with {@code cluster.group(id).awaitCommitted}. Otherwise the test may pass before a row is written for the second
 * time. In a secured cluster, give the application the login from {@code cluster.clientConfig()} too.
 *
 * <p>The test fails if no fault could be injected. It also fails if an application in the JVM of the test writes nothing through the
 * proxy, because it could then go on writing after a kill. An application that only rebuilds an in-memory view from the topic at each
 * start is exempt. If the application has two producers and only one of them uses the proxy, the other one is not noticed.
 *
 * <p>Each run has its own instance of the test class and its own clusters, also those that are declared on the class.
 * With {@link KafkaCluster#shared()} a cluster is reset instead of started again, which is faster.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(KafkaClusterExtension.class)
@ExtendWith(KillInvocations.class)
@ApiStatus.Stable
public @interface KillEverywhere {
    /**
     * The {@code client.id} of the clients at whose requests the application is killed, or the beginning that their ids
     * share. By default all clients of the application.
     */
    String client() default "";

    /**
     * The faults to try at each request. All but {@link ClientFault#KILL} need a {@link #client()}. The test fails if
     * one of them applies to a request and could never be injected. The faults that change the input of a verdict do not work here.
     *
     * <p>The assertions of the test must wait for longer than a fault lasts. If a fault stops the application, it is started again only
     * if it is a process, or if its {@code Pipeline.hasEnded} returns true.
     */
    ClientFault[] faults() default ClientFault.KILL;

    /**
     * Topics that must have the same records at the end of each run, none lost and none repeated. By default only the
     * test itself has to pass, and its exact assertions on topics have to stay true.
     *
     * <p>Each run is compared with the first one, so do not name a topic whose records may repeat, or contain a time or a random number.
     * If the topic is expected to stay empty, declare it with {@link Topic}.
     */
    String[] sameRecords() default {};

    /**
     * The time in seconds after which no further run starts. The test fails if that leaves out a kill. By default there is
     * no limit.
     */
    int timeLimitSeconds() default Integer.MAX_VALUE;
}
