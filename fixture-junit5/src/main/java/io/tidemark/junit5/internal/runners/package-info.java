/**
 * Internal: the listeners of test runners. They publish the report at the end of a run, and give habits to the tests that no extension
 * of Jupiter reaches.
 *
 * <p>Extensions publish what they find as report entries, which {@code PlatformRun} collects. A repetition has no listeners, so it reports
 * nothing. For all other tests, a listener of the runner lets {@code StartedClusters} give habits to the running clusters. Quarkus starts
 * them in a class loader of its own, so only types of the JDK pass between a cluster and a listener. {@code LaterJvms} decides which JVM
 * fails a run in which no incident has hit.
 *
 * <p>A user has only some runners, so a class here links to one of them at most. Thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.runners;

import org.jspecify.annotations.NullMarked;
