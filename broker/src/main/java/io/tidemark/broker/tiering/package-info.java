/**
 * Tiered storage (KIP-405). Leaders copy closed segments to a remote store and record them in {@code __remote_log_metadata}.
 * Every replica reads that topic, and deletes a local segment only when finished copies have all its records.
 *
 * <p>{@code Tiering} gives each tiered replica a {@code TieredReplica}. A broker without tiered storage loads no class
 * of this package.
 *
 * <p>Thread rule: everything runs on the node's loop, and futures complete there. Only {@code StoreCalls} leaves it.
 */
@NullMarked
package io.tidemark.broker.tiering;

import org.jspecify.annotations.NullMarked;
