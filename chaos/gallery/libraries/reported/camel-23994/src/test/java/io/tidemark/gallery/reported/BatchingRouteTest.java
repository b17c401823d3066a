package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import org.junit.jupiter.api.Test;

class BatchingRouteTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(copying(cluster, instance -> new WaitingConsumer(instance, BatchingRoute::new))
                .atLeastOnce());
    }
}
