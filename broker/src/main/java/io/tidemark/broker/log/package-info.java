/**
 * Stores partition logs on disk in Kafka's file formats. {@link io.tidemark.broker.log.LogDirectory} is one folder of
 * {@code log.dirs}; {@link io.tidemark.broker.log.PartitionLog} is the log of one partition in it: its segments, its
 * leader epochs and the state of its idempotent producers.
 *
 * <p>Facts: offsets are dense unless the log was compacted. The log does not track the high watermark; methods that
 * need it take it as a parameter. Appends are written to the page cache and are not forced, so a power loss can take
 * everything that was not flushed. The recovery point never exceeds the log end offset. After an unclean shutdown
 * everything from the recovery point on is read again, the log is truncated at the first batch with a wrong checksum,
 * and the indexes are rebuilt.
 *
 * <p>Thread rule: a log is used only on its node's loop. Exceptions are documented on the method: work that is handed
 * out to run beside the loop, and {@code abandon} for a node whose loop has stopped.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.log;

import org.jspecify.annotations.NullMarked;
