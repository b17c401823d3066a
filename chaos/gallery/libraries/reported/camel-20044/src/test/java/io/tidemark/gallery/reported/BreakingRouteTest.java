package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import org.junit.jupiter.api.Test;

class BreakingRouteTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(forwarding(cluster, BreakingRoute::new));
    }
}
