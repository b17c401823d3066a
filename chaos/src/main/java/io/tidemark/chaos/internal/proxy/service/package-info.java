/**
 * Internal: the protocols of other services than Kafka. They name each request, find its answer, and can answer with an error.
 * A connection has one thread for its requests and one for its answers; both block.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.proxy.service;

import org.jspecify.annotations.NullMarked;
