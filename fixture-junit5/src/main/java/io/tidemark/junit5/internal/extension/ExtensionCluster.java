package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.junit5.ClusterExtension;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The running clusters of one {@link ClusterExtension}. If a framework requests the address before JUnit calls the
 * extension, the cluster is started early, and the next test class takes it over. Thread-safe.
 */
public final class ExtensionCluster {
    private final Consumer<Cluster.Builder> settings;
    private final Deque<Cluster> open = new ArrayDeque<>();
    private @Nullable Cluster early;
    private @Nullable Thread closesEarly;

    public ExtensionCluster(Consumer<Cluster.Builder> settings) {
        this.settings = settings;
    }

    /** Returns the newest open cluster, and starts one if none is open. */
    public synchronized Cluster current() {
        open.removeIf(Cluster::isClosed);
        if (open.isEmpty()) {
            Cluster.Builder builder = Cluster.builder();
            settings.accept(builder);
            Cluster started = builder.start();
            // Needed if JUnit never calls this extension, for example because another one failed before.
            Thread closing = new Thread(started::close, "tidemark-close-early-cluster");
            Runtime.getRuntime().addShutdownHook(closing);
            early = started;
            closesEarly = closing;
            open.addLast(started);
        }
        return open.getLast();
    }

    /** Hands over the cluster that was started early, or null. The caller has to close it. */
    synchronized @Nullable Cluster takeEarly() {
        Cluster taken = early;
        early = null;
        if (closesEarly != null) {
            Runtime.getRuntime().removeShutdownHook(closesEarly);
            closesEarly = null;
        }
        return taken == null || taken.isClosed() ? null : taken;
    }

    synchronized void begin(Cluster cluster) {
        open.remove(cluster);
        open.addLast(cluster);
    }

    synchronized void end(Cluster cluster) {
        open.remove(cluster);
    }
}
