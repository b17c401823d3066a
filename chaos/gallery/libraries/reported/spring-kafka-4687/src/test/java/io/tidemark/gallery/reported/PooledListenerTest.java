package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.junit.jupiter.api.Test;

/** The output has several partitions, so that the work on two records can end in either order. */
@KafkaCluster(
        brokers = 3,
        topics = {
            @Topic(name = Clients.INPUT, partitions = 2),
            @Topic(name = Clients.OUTPUT, partitions = 3, config = "min.insync.replicas=2")
        })
class PooledListenerTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(forwarding(cluster, PooledListener::new).inAnyOrder());
    }
}
