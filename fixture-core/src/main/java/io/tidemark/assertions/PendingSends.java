package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.TopicHandle;
import io.tidemark.internal.observe.quiet.HeldOutput;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.Set;

/**
 * The wait of one assertion for the records that producers in this JVM hold. It fails nothing, because a producer does not show
 * whether they are for the checked topic.
 */
final class PendingSends {
    /** Longer than usual, because each check copies the account of all requests. */
    private static final Duration INTERVAL = Duration.ofMillis(10);

    /** The wait for a poll may have used up the timeout. Kafka Streams lingers for 100 ms. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private PendingSends() {}

    static boolean exist(TopicHandle topic) {
        return ClusterWork.heldOutput(topic.cluster(), topic.name()).isPresent();
    }

    /** Waits until the records that are held now have arrived. A fault may keep them from the brokers, so it shortens the wait. */
    static void await(TopicHandle topic, Duration left) {
        ClusterWork.heldOutput(topic.cluster(), topic.name()).ifPresent(held -> await(topic.cluster(), held, left));
    }

    private static void await(Cluster cluster, HeldOutput held, Duration left) {
        Duration limit = left.compareTo(SHORTEST) < 0 || ClusterWork.hasFault(cluster) ? SHORTEST : left;
        Set<String> holding = Wait.upTo(limit, "the records in producers")
                .every(INTERVAL)
                .failingOn(cluster::requireNoHalt)
                .until(() -> ClusterWork.stillHolding(cluster, held), Set::isEmpty);
        if (!holding.isEmpty()) {
            cluster.warn(
                    "assertion on topic " + held.topic(),
                    "has not seen the records that the producers " + holding + " still hold");
        }
    }
}
