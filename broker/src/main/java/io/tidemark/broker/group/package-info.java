/**
 * Implements the group coordinator. A {@link io.tidemark.broker.group.GroupCoordinator} manages the groups and offsets
 * of one partition of {@code __consumer_offsets}. Each type of group has its own package ({@code classic},
 * {@code consumer}, {@code share}), and so have committed offsets ({@code offset}). These packages do not know each
 * other: they use {@code shared}, and this package joins them.
 *
 * <p>Facts: the records have Kafka's format. Offsets change in replay only; the members and the generation of classic
 * groups also change in requests, see {@link io.tidemark.broker.group.GroupCoordinator}.
 *
 * <p>Pure: no I/O, threads, locks, clock or unseeded randomness; methods get the time as {@code nowMs} and return the
 * answers to send. Thread rule: a shard is used by one loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group;

import org.jspecify.annotations.NullMarked;
