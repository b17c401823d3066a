/**
 * Handlers of the APIs of consumer groups and their committed offsets.
 *
 * <p>A handler translates between messages and the commands of {@link io.tidemark.broker.group.GroupCoordinator}; it
 * keeps no state. Thread rule: everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.group;

import org.jspecify.annotations.NullMarked;
