/**
 * Implements classic groups, whose members agree on assignments themselves. {@code JoinRules}, {@code SyncRules},
 * {@code LeaveRules} and {@code Rebalances} decide on the membership of a {@code ClassicGroup};
 * {@link io.tidemark.broker.group.classic.ClassicGroups} passes requests, records and timeouts to them.
 *
 * <p>Facts: a rebalance in progress, its timers and its pending members are not logged, so they are lost when the
 * leadership of the partition moves. A member gets a new assignment only after its record is in the log. Members and
 * the generation change before their record is appended; {@code UnloggedChange} undoes that if the log refuses it.
 *
 * <p>Pure and for one loop only, like all packages of groups.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.classic;

import org.jspecify.annotations.NullMarked;
