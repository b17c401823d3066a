/**
 * Computes the assignments of consumer groups (KIP-848) and share groups (KIP-932), whose members leave that to the
 * coordinator.
 *
 * <p>Facts: such a group has three kinds of epochs. The group epoch increases when a subscription or a subscribed topic
 * changes. The {@link io.tidemark.broker.group.assignment.TargetAssignment} has the group epoch for which it was
 * computed. Each member has the epoch of the target assignment that it has reached. A {@link
 * io.tidemark.broker.group.assignment.PartitionAssignor} computes the target assignment, and {@link
 * io.tidemark.broker.group.assignment.TargetUpdate} the records that change it.
 *
 * <p>This package does not know any type of group. Pure and for one loop only, like all packages of groups.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.assignment;

import org.jspecify.annotations.NullMarked;
