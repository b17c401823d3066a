/**
 * Internal: a member that joins a group of an application, takes partitions, and reads nothing.
 *
 * <p>An {@link io.tidemark.chaos.internal.members.IdleMember} is thread-safe, and has one thread that uses the other classes. Its requests go
 * to the request router of the coordinator, so they need no login, and no fault of requests applies to them.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.members;

import org.jspecify.annotations.NullMarked;
