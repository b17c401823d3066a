/**
 * Handlers of the APIs that read and write the records of partitions: Produce, Fetch, ListOffsets,
 * OffsetForLeaderEpoch, DeleteRecords and DescribeProducers.
 *
 * <p>A request names several partitions. Each partition is answered on its own, and a request that has to wait
 * (acks=all, a fetch below its minimum size) waits in a purgatory and not on the loop. Thread rule: everything runs on
 * the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.records;

import org.jspecify.annotations.NullMarked;
