/**
 * AssertJ assertions on the internal state of a cluster.
 *
 * <p>An assertion checks one immutable snapshot. After {@code eventually()} it takes new snapshots every few
 * milliseconds until the assertion holds, the time is up, or the assertion can no longer become true. After {@code throughout}
 * it must hold in every snapshot of a time, and in the states between them that the logs of the cluster have. The message
 * of a failure shows the whole state that was checked. Assertion objects are not thread-safe.
 */
@NullMarked
package io.tidemark.assertions;

import org.jspecify.annotations.NullMarked;
