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
     * Returns the only cluster of the running test, for example that of Spring's global broker, which a test cannot reach.
     * Quarkus' Dev Service counts only if there is no other.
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
