/**
 * Measures Tidemark's log and Apache Kafka's {@code UnifiedLog} with the same records, in turn, each in separate JVMs
 * with equal heaps.
 */
@NullMarked
package io.tidemark.beside.logbench;

import org.jspecify.annotations.NullMarked;
