/**
 * Runs a cluster as a program, for tests that are not written for the JVM. {@link io.tidemark.standalone.Main} starts
 * it and prints its addresses. Tests control it with HTTP requests, which {@link io.tidemark.standalone.ControlServer}
 * receives on a few threads of its own and {@link io.tidemark.standalone.ClusterApi} executes. A
 * fault arrives as the text that the package of schedules reads, so a new type of fault needs no code here.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.standalone;

import org.jspecify.annotations.NullMarked;
