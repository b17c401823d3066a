/**
 * Internal: the state of the registry. A change is decided on the current state, appended to a log, and then replayed.
 *
 * <p>One thread at a time changes the state. Readers get an immutable snapshot, and never wait for the log.
 */
@NullMarked
package io.tidemark.registry.store;

import org.jspecify.annotations.NullMarked;
