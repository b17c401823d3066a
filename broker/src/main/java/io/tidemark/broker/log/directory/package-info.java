/**
 * The small files of a log directory and of its partition folders: {@code meta.properties}, checkpoints of offsets, the
 * marker of a clean shutdown and {@code partition.metadata}. Also the directory's health and its delayed deletions.
 *
 * <p>Facts: the formats are Kafka's. A file is replaced as a whole, so that a crash leaves the old or the new content.
 *
 * <p>Thread rule: the node's loop only.
 *
 * <h2>Failures</h2>
 *
 * <p>A failed write to a partition log takes its log directory offline, with all replicas in it (KIP-112). A failed
 * read does so only if the broker itself needs the data, for example to load a coordinator or to compact a log. If a
 * read for a Fetch or ListOffsets request fails, the response is UNKNOWN_SERVER_ERROR and the directory stays online.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.log.directory;

import org.jspecify.annotations.NullMarked;
