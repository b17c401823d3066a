/**
 * The files of metadata snapshots: a checkpoint of the metadata log up to an offset, in Kafka's format (KIP-630).
 *
 * <p>Facts: a snapshot is written under a temporary name, forced and then renamed, so a file with the final name is
 * complete. A snapshot also has the voters (KIP-853).
 *
 * <p>Thread rule: a snapshot is written and read by one thread at a time, which may be one beside the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.quorum.snapshot;

import org.jspecify.annotations.NullMarked;
