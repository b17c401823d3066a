/** Tests with nodes of Apache Kafka. */
@NullMarked
package io.tidemark.internal.nodes.backends.apache;

import org.jspecify.annotations.NullMarked;
