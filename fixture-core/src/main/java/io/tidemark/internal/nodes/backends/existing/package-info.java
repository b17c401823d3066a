/**
 * Connects to a cluster that already runs, to repeat a test there. {@link
 * io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend} starts no nodes.
 *
 * <p>Facts: only the address of the cluster is known, and its nodes may be on other machines. So everything is found out
 * with requests that any client may send. A test can inspect the cluster, but not disturb it. The controllers need not be
 * reachable, because the brokers report their state.
 *
 * <p>Thread rule: requests block, so each runs on a thread of the backend. All public types are thread-safe.
 *
 * <h2>What is asked and what is deleted</h2>
 *
 * <p>{@code ExistingClusterBackend} starts nothing, but connects to a cluster that already runs. Everything is asked of
 * its brokers, also the state of the metadata quorum. Records are copied into the cluster's folder when an assertion
 * reads them, so the same code reads them as on other backends. Topics are deleted by their ids, so that only those of
 * the test can be hit. {@code ClientSecurity} connects by TLS and logs in with the settings of Kafka's clients, by the
 * code with which nodes do so.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.backends.existing;

import org.jspecify.annotations.NullMarked;
