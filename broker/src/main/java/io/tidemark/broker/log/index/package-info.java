/**
 * The sparse indexes of a segment, in Kafka's file formats: from offset to position, from timestamp to offset, and the
 * aborted transactions. Recovery keeps {@link io.tidemark.broker.log.index.BatchHeaders} in memory.
 *
 * <p>Facts: a wrong entry of the offset or time index costs time, not data, because every lookup continues with a
 * bounded scan of the log. An index file is mapped when its first entry is written; it is sparse and has its greatest
 * size until its segment is closed, and is then truncated to its entries. Thread rule: use it on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.log.index;

import org.jspecify.annotations.NullMarked;
