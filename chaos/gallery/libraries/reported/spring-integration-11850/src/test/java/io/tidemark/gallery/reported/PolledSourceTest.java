package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import org.junit.jupiter.api.Test;

class PolledSourceTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(forwarding(cluster, PolledSource::new).inAnyOrder());
    }
}
