/**
 * Internal: the files of a cluster. {@link io.tidemark.internal.content.files.ClusterFiles} owns the folder in which the nodes keep
 * their data, and {@link io.tidemark.internal.content.files.ReplicaFiles} reads the records and segments of a replica from there, which
 * needs no client and no running node.
 *
 * <h2>Who owns a folder</h2>
 *
 * <p>A cluster's folder belongs to its process as long as the process holds the lock on a file beside the folder
 * ({@code TemporaryFolder}). Each start deletes, in a background thread, folders whose lock no process holds. Folders
 * that are kept or saved have no lock file and are never deleted. The same applies to folders on file systems that
 * several machines share, where one machine may not see the locks of another.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.files;

import org.jspecify.annotations.NullMarked;
