/**
 * Disks for tests: one that fails on request, and one that simulates a power loss with real files. Both implement
 * {@link io.tidemark.broker.disk.Disk} and can wrap each other. Their tests are in the module of the broker.
 *
 * <p>Facts: a power loss keeps everything that was forced and a part of the rest, chosen by a seed. Renames and
 * deletions are kept or lost in the same way.
 *
 * <p>Thread rule: as for {@code Disk}. Faults may be declared and ended from any thread.
 *
 * <h2>The disks</h2>
 *
 * <ul>
 *   <li>{@code FileSystemDisk} is the real disk. Only recently used files keep a descriptor ({@code OpenFiles}); the
 *       others are reopened when they are used. Open files must therefore be renamed and deleted through the same disk.
 *   <li>{@code SimulatedDisk}, in the tests of the broker, keeps its files in memory. It records what was forced, loses
 *       a seeded part of the rest at a power loss, and can stop the process at any operation.
 *   <li>{@code PowerLossDisk} simulates a power loss with real files, by the same model. It records what was forced and
 *       keeps deleted files aside. In the fixture, the disk below it skips real forces, because no test reads its files
 *       after the machine itself has lost power.
 *   <li>{@code FaultyDisk} wraps any of them. It makes reads and writes fail, limits the free space, delays operations
 *       and flips bits.
 * </ul>
 *
 * <p>Callers keep the rules of NTFS on every system: a mapped file is never renamed, replaced, deleted or shortened,
 * and {@code SimulatedDisk} fails a run that does so. {@code FileSystemDisk} closes the descriptors that are in the
 * way, and retries a refusal ({@code BusyFiles}).
 *
 * <p>All of them pass the same contract tests ({@code DiskContract}). {@code CrashTableTest} stops a log at every disk
 * operation of an append, a roll, a truncation and so on, and checks what the restarted log contains.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.disk;

import org.jspecify.annotations.NullMarked;
