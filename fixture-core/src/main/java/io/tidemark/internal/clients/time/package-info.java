/**
 * Internal: the clock of Kafka's clients in a test that advances it.
 *
 * <p>A class loader of the JUnit extension defines this package again, and redirects the clients' calls for the time to
 * it. So each such loader has one clock, and other tests never load it.
 *
 * <p>Thread-safe: the threads of all clients read the clock while the test's thread advances it.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.clients.time;

import org.jspecify.annotations.NullMarked;
