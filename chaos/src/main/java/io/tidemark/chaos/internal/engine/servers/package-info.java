/**
 * Internal: tells the servers of this test run from those that others may use. {@link RunServers} observes who listens at an address,
 * and {@link NamedHosts} has the addresses that the user allows. What cannot be observed is outside the run. All types are immutable.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.servers;

import org.jspecify.annotations.NullMarked;
