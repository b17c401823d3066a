/**
 * The state of the producers that write to a partition: which sequences and epochs are accepted, which transactions are
 * open, and the snapshot files from which a restarted broker reads this state.
 *
 * <p>Facts: the log is the source of this state. A snapshot only saves reading the log again from its start.
 *
 * <p>Thread rule: the node's loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.log.producer;

import org.jspecify.annotations.NullMarked;
