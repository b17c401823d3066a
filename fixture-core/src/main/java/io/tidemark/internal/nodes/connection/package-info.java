/** Internal: sends single requests to a node, without a Kafka client. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.connection;

import org.jspecify.annotations.NullMarked;
