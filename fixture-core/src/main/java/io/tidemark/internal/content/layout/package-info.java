/**
 * Internal: what Kafka's configs of one broker say about the ids, addresses and folders of all brokers of a cluster.
 * They describe the first broker, and the others count up from it.
 *
 * <p>{@link io.tidemark.internal.content.layout.DeclaredLayout} has the result. All types are immutable.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.layout;

import org.jspecify.annotations.NullMarked;
