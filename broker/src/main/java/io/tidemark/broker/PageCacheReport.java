package io.tidemark.broker;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.PageResidency;
import io.tidemark.broker.types.TopicPartition;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reports how much of each segment of a replica is in the page cache. Immutable.
 *
 * @param nodeId the id of the node that hosts the replica
 * @param topicPartition the partition
 * @param files the cached pages of each segment, by file name: {@code 00000000000000000000.log}
 * @param isMeasured true if the operating system has counted the pages, and false if the node's disk keeps account of them in its place
 */
@ApiStatus.Stable
public record PageCacheReport(
        int nodeId, TopicPartition topicPartition, SortedMap<String, PageResidency> files, boolean isMeasured) {
    public PageCacheReport {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Returns the sum over all segments. */
    public PageResidency total() {
        return files.values().stream().reduce(PageResidency.EMPTY, PageResidency::plus);
    }

    /** Returns, for example, {@code orders-0 on node 1: 3 of 25 pages (measured), {00000000000000000000.log=3 of 25 pages}}. */
    @Override
    public String toString() {
        return topicPartition + " on node " + nodeId + ": " + total() + (isMeasured ? " (measured), " : " (modelled), ")
                + files;
    }
}
