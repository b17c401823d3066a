/**
 * Measures the time to start, use and close a whole cluster. {@link io.tidemark.beside.bench.Benchmark} forks a JVM for
 * each {@link io.tidemark.beside.bench.Measurement}, which has one cold round and then several warm ones.
 */
@NullMarked
package io.tidemark.beside.bench;

import org.jspecify.annotations.NullMarked;
