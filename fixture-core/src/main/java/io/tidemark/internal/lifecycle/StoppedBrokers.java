package io.tidemark.internal.lifecycle;

import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.nodes.node.Node;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Stops the brokers that a test wants down when its application starts. Their topics exist by then. */
public final class StoppedBrokers {
    private StoppedBrokers() {}

    /** @throws IllegalArgumentException if the config names something else than brokers of the cluster */
    public static void stopIn(RunningCluster cluster) {
        String ids = cluster.spec().config().getOrDefault(DeclaredLayout.STOPPED_BROKERS, "");
        if (ids.isBlank()) {
            return;
        }
        cluster.requireManaged();
        List<Node> brokers = cluster.nodes().brokers();
        Set<Node> chosen = new LinkedHashSet<>();
        for (String id : ids.split(",", -1)) {
            chosen.add(brokers.stream()
                    .filter(broker -> Integer.toString(broker.id()).equals(id.strip()))
                    .findFirst()
                    .orElseThrow(() ->
                            new IllegalArgumentException("Config " + DeclaredLayout.STOPPED_BROKERS + " is [" + ids
                                    + "]; expected some of the brokers "
                                    + cluster.nodes().brokerIds()
                                    + ", separated by commas")));
        }
        for (Node broker : chosen) {
            broker.stop();
            cluster.failover().afterStop(broker);
        }
    }
}
