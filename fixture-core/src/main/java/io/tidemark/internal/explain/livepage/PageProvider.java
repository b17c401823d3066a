package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.internal.support.names.ProcessConsole;

/** Starts the live page of a cluster. */
public final class PageProvider implements ClusterPage.Provider {
    @Override
    public ClusterPage start(Cluster cluster) {
        ClusterPage page = PageServer.start(new LivePage(cluster));
        // Not logged, because many tests have no logger or hide its output.
        ProcessConsole.println("Tidemark's live page: " + page.address());
        return page;
    }

    @Override
    public String toString() {
        return PageServer.NAME;
    }
}
