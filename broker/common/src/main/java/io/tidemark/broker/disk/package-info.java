/**
 * The disk door: a node opens, reads, writes, maps, forces, renames and deletes files only through {@link
 * io.tidemark.broker.disk.Disk}. A simulated disk can fail, and can lose what was not forced.
 *
 * <p>{@link io.tidemark.broker.disk.PageCache} controls which parts of the files the operating system keeps in memory.
 * It is the only place with native code, which is loaded on first use.
 *
 * <p>Thread rule: a {@code Disk} is used from its node's loop and from that loop's background pool. A single file is
 * not used from both at the same time, except for positional reads and {@code force}, which are safe from any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.disk;

import org.jspecify.annotations.NullMarked;
