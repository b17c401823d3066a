/**
 * Decides which member of a share group gets which records of a partition. A
 * {@link io.tidemark.broker.share.partition.SharePartition} tracks the records in flight: which member
 * has acquired them, until when, and how often they were delivered.
 *
 * <p>Facts: a record has one holder at a time; its delivery count never goes down; an acknowledgement takes effect only
 * when it is stored, in the form of a {@link io.tidemark.broker.share.partition.DeliveryChange}. The locks end with the
 * leadership: the next leader starts from the stored state.
 *
 * <p>Pure: no I/O, threads, locks, clock or randomness; methods get the time as {@code nowMs}. Thread rule: a share
 * partition is used by one loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.share.partition;

import org.jspecify.annotations.NullMarked;
