/**
 * Compacts logs whose {@code cleanup.policy} contains {@code compact}: of all records with the same key, only the last
 * one stays.
 *
 * <p>{@link io.tidemark.broker.log.cleaner.LogCleaner} selects the log with the highest dirty ratio ({@link
 * io.tidemark.broker.log.cleaner.DirtyRange}), a {@link io.tidemark.broker.log.cleaner.CleaningRun} reads and rewrites
 * it, and {@link io.tidemark.broker.log.cleaner.BatchCleaner} decides which records of a batch stay.
 *
 * <p>Facts: records keep their offsets, and a batch that is not removed completely keeps its first and last offset.
 * Records at or above the last stable offset and the active segment are never changed. Data of aborted transactions is
 * deleted at once. Transaction markers whose data is gone, and tombstones, are deleted {@code delete.retention.ms}
 * later (KIP-534). The last batch of each producer stays, if necessary without records. The log never ends with a gap.
 *
 * <p>Thread rule: files are read and written beside the loop, in small steps in one lane per log. Swapping segments and
 * everything else happens on the loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.log.cleaner;

import org.jspecify.annotations.NullMarked;
