/**
 * Access to the group coordinators and the transaction coordinators of this broker
 * ({@link io.tidemark.broker.api.coordinator.CoordinatorAccess}), and FindCoordinator, which tells clients on which
 * broker each coordinator is.
 *
 * <p>The coordinators' topics are created when a client first looks for a coordinator. Thread rule: everything runs on
 * the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.coordinator;

import org.jspecify.annotations.NullMarked;
