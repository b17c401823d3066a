/**
 * Fetch sessions (KIP-227). A reader sends all of its partitions once and afterwards only changes; the broker returns
 * only partitions that have changed. {@link io.tidemark.broker.fetch.FetchSessions} keeps a limited number of sessions
 * and opens a {@link io.tidemark.broker.fetch.FetchContext} for each request, which has the partitions to read and
 * creates the response.
 *
 * <p>Facts: session epoch 0 opens a session, -1 closes it or does not use one, and each request in between has the
 * next epoch, with 1 after the largest. A request with any other epoch is refused and changes nothing. A session uses
 * either topic names or topic ids, never both. A partition whose records were sent moves to the end of its session's
 * order, so that no partition starves. Thread rule: everything runs on the node's loop; the time is a parameter.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.fetch;

import org.jspecify.annotations.NullMarked;
