package io.tidemark.dropin;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.dropin.internal.fixtures.StandIn;
import io.tidemark.dropin.internal.fixtures.StandIns;
import java.util.List;

/**
 * Finds the cluster that stands in for a fixture of another library, for faults and assertions.
 *
 * <pre>{@code
 * Cluster cluster = DropIn.clusterOf(embeddedKafkaBroker);
 * Chaos.on(cluster).kill(cluster.partition("orders", 0).leader());
 * }</pre>
 *
 * <h2>What the cluster imitates</h2>
 *
 * <ul>
 *   <li>An unknown config name causes only a warning. Groups assign partitions at once, as Kafka does up to 4.2.
 *   <li>If the fixture would have run Kafka 2 or 3, the cluster accepts what Kafka 4 refuses: records with any
 *       timestamp, small segments, and topic configs such as {@code message.format.version}. Its feature
 *       {@code transaction.version} is then 0.
 *   <li>There is no ZooKeeper, so {@code spring.embedded.zookeeper.connect} is not set. Asking a container for the port
 *       of ZooKeeper, or for that of Redpanda's admin API or HTTP proxy, throws an exception.
 *   <li>{@code EmbeddedKafkaKraftBroker} ignores {@code ports}, and so does the drop-in. For a fixed port, set the
 *       broker config {@code listeners}.
 *   <li>In a {@code StrimziKafkaCluster}, a container that is stopped and started again keeps its data and its port.
 * </ul>
 *
 * <h2>Kafka containers</h2>
 *
 * <p>Environment variables configure the broker by the rules of the image. Networks, {@code withListener}, fixed ports,
 * container names and logs work. {@code KAFKA_OPTS} may tune the JVM, or name a JAAS file with PLAIN logins. The Docker
 * client can pause, kill, stop, start and inspect the container, but its {@code logContainerCmd} throws an exception.
 * To the broker, the connections of other containers come from {@code 127.0.0.1}.
 *
 * <p>The original starts if the setup has an effect only in a real container. Examples are other {@code KAFKA_OPTS}, a
 * fixed IP address, a subclass that overrides {@code containerIsStarting}, and a listener that advertises a proxy, a
 * mapped port or {@code host.docker.internal}.
 *
 * <p>Some features matter only to the tests that use them: {@code execInContainer}, {@code copyFileToContainer},
 * {@code copyFileFromContainer}, JMX at a fixed address, and looking the container up by its name. For these, the
 * original starts only if a container engine is available, because it would otherwise fail every test. A test class
 * that uses this class stays on Tidemark even if it has a call that needs the original.
 *
 * <p>Without an engine, a test that checks {@code isDockerAvailable()} itself is still skipped. If a Spring bean is
 * another container, Spring logs a failed context, and the test counts as skipped. The drop-in sees only what goes
 * through Testcontainers, so a test that runs the {@code docker} command fails, and needs a condition of its own.
 *
 * <h2>Evidence and changed classes</h2>
 *
 * <p>A failed test gets the evidence of its fixtures, also of one that it has closed in a {@code try} block. If it
 * starts a fixture of its own, a shared fixture that got no request during the test is left out.
 *
 * <p>The drop-in changes a few methods of the fixtures and of Testcontainers, {@code MutableExtensionRegistry} of
 * Jupiter, {@code NodeTestTask} of the JUnit Platform, and {@code ParentRunner} of JUnit 4. If a version of a library
 * lacks a method or field that the drop-in needs, the original starts.
 */
@ApiStatus.Stable
public final class DropIn {
    private static final String WHEN =
            " A fixture has a cluster from its start to its end, unless the run has" + " -Dtidemark.drop-in=false";

    private DropIn() {}

    /**
     * Returns the cluster of a fixture. The fixture closes it.
     *
     * @param fixture an {@code EmbeddedKafkaBroker}, a Kafka container, or a {@code StrimziKafkaCluster}
     * @throws IllegalStateException if the fixture is not running on Tidemark
     */
    public static Cluster clusterOf(Object fixture) {
        return StandIns.find(fixture)
                .map(StandIn::cluster)
                .orElseThrow(() -> new IllegalStateException(
                        "No cluster stands in for this [" + fixture.getClass().getName() + "]." + WHEN));
    }

    /**
     * Returns the only cluster of the running test, for example that of Spring's global broker, which a test cannot
     * reach. Quarkus' Dev Service counts only if there is no other.
     *
     * @throws IllegalStateException if the test has no cluster, or several
     */
    public static Cluster cluster() {
        List<StandIn> found = StandIns.preferredByRunningTest();
        if (found.size() != 1) {
            throw new IllegalStateException("Expected one cluster for this test, but it has [" + found.size() + "]."
                    + (found.isEmpty() ? WHEN : " Select one with DropIn.clusterOf(fixture)"));
        }
        return found.getFirst().cluster();
    }
}
