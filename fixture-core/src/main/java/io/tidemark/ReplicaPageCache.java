package io.tidemark;

import io.tidemark.broker.PageCacheReport;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.Node;

/**
 * Reads and changes how much of a partition's segments is in the page cache, on one broker. On 64-bit Linux,
 * that is the cache of the system. Elsewhere the node keeps account of what is cold. Thread-safe.
 *
 * <pre>{@code
 * ReplicaPageCache cache = cluster.partition("orders", 0).pageCache(1);
 * cache.drop();
 * // Fetches from broker 1 now read from the disk.
 * }</pre>
 *
 * <p>Every method throws an {@link IllegalStateException} if the broker does not run, and a {@link ClusterException} if it has no
 * replica of the partition. Index files are not included: the broker maps them into memory, and the system keeps mapped
 * files cached.
 */
@ApiStatus.Stable
public final class ReplicaPageCache {
    private final Node broker;
    private final TopicPartition partition;

    ReplicaPageCache(Node broker, TopicPartition partition) {
        this.broker = broker;
        this.partition = partition;
    }

    /** Returns how much of the segments is in the page cache. */
    public PageCacheReport residency() {
        return broker.pageCache(partition, PageCacheAction.LOOK);
    }

    /**
     * Forces the segments to disk and drops them from the page cache. On return only data that was written or read
     * meanwhile is still cached.
     *
     * @return how much is in the page cache afterwards
     */
    public PageCacheReport drop() {
        return broker.pageCache(partition, PageCacheAction.DROP);
    }

    /**
     * Reads all segments into the page cache. On return they are cached completely if there is enough memory.
     *
     * @return how much is in the page cache afterwards
     */
    public PageCacheReport warm() {
        return broker.pageCache(partition, PageCacheAction.WARM);
    }

    /** Returns for example {@code page cache of orders-0 on broker 1}. */
    @Override
    public String toString() {
        return "page cache of " + partition + " on " + broker;
    }
}
