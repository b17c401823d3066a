package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import org.junit.jupiter.api.Test;

class CommittingListenerTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(copying(cluster, instance -> new WaitingConsumer(instance, CommittingListener::new))
                .atLeastOnce());
    }
}
