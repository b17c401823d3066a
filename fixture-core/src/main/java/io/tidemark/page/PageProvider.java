package io.tidemark.page;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;

/** Starts the live page of a cluster. */
public final class PageProvider implements ClusterPage.Provider {
    @Override
    public ClusterPage start(Cluster cluster) {
        ClusterPage page = PageServer.start(new LivePage(cluster));
        // Not logged, because many tests have no logger or hide its output.
        System.err.println("Tidemark's live page: " + page.address());
        return page;
    }

    @Override
    public String toString() {
        return PageServer.NAME;
    }
}
