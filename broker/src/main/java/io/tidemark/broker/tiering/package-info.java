/**
 * Tiered storage (KIP-405). Leaders copy closed segments to a remote store and record them in {@code __remote_log_metadata}.
 * Every replica reads that topic, and deletes a local segment only when finished copies have all its records.
 *
 * <p>{@code Tiering} gives each tiered replica a {@code TieredReplica}. A broker without tiered storage loads no class
 * of this package.
 *
 * <p>Thread rule: everything runs on the node's loop, and futures complete there. Only {@code StoreCalls} leaves it.
 *
 * <h2>Tiered logs</h2>
 *
 * <p>A tiered log (KIP-405) starts below its first local segment. Replicas know only the interface {@code RemoteTier}.
 * The package {@code tiering} implements it, and is loaded only if a broker has tiered storage.
 *
 * <ul>
 *   <li><b>Metadata:</b> a leader records each copy and deletion in {@code __remote_log_metadata}, before and after it.
 *       Every replica reads that topic ({@code MetadataPartition}). {@code RemoteLog} selects the finished segments
 *       that match the replica's leader epochs.
 *   <li><b>Local segments</b> are deleted only below the end of that {@code RemoteLog}. The leader epochs and the first
 *       producer snapshot are forced before, because recovery cannot compute them again ({@code LocalTier}).
 *   <li><b>Reads</b> do not block: a fetch starts a load outside the loop, and waits as it does for new records
 *       ({@code RemoteReads}).
 *   <li><b>A follower</b> that gets OFFSET_MOVED_TO_TIERED_STORAGE continues after a remote segment, with the epochs
 *       and producers that are stored with it ({@code FollowerRebuild}).
 *   <li><b>The store</b> is a folder on a {@code Disk} that all brokers share, or a plugin. Each call first passes
 *       {@code RemoteAccess}, where the fixture injects faults, so they are the same for both.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.tiering;

import org.jspecify.annotations.NullMarked;
