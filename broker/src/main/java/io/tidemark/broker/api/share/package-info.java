/**
 * The APIs by which members of share groups read and acknowledge records (KIP-932), and those of the share coordinator.
 *
 * <p>The leader of a partition decides which member gets which records. It keeps one
 * {@link io.tidemark.broker.share.partition.SharePartition} for each group that reads the partition, and stores each
 * change with the share coordinator before it responds. Records are sent from the log's files like those of a Fetch.
 *
 * <p>Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.share;

import org.jspecify.annotations.NullMarked;
