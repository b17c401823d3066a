package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.junit.jupiter.api.Test;

@KafkaCluster(
        brokers = 3,
        config = "tidemark.share.auto.offset.reset=earliest",
        topics = {
            @Topic(name = Clients.INPUT, partitions = 2),
            @Topic(name = Clients.OUTPUT, config = "min.insync.replicas=2")
        })
class ShareListenerTest extends PlainVerdict {
    /** A share group reads aborted records by default. */
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(forwarding(cluster, ShareListener::new).inAnyOrder().withoutAbortedInput());
    }
}
