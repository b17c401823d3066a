/**
 * Internal: aims a failure of brokers at a request of a client.
 *
 * <p>An {@link io.tidemark.chaos.internal.strikes.AimedIncident} holds each write and commit until it has asked its aim. The first one
 * that the aim accepts is struck in a thread of its own ({@code Strikes}), which also brings the brokers back. The strikes are built from
 * rules for requests, kills and restarts, so the broker has no code for them.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.strikes;

import org.jspecify.annotations.NullMarked;
