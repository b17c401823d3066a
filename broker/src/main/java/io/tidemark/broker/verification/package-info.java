/**
 * Verifies with transaction coordinators that a producer's transaction may write to a partition, before its first
 * records are appended (KIP-890). In transactions version 2, the coordinator also adds the partition to the
 * transaction.
 *
 * <p>Facts: the coordinator is the leader of the partition of {@code __transaction_state} that the transactional id
 * maps to; a coordinator gets one request at a time, which carries all questions that came up meanwhile; every question
 * is answered once, with an error if the coordinator did not answer.
 *
 * <p>Thread rule: on the node's loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.verification;

import org.jspecify.annotations.NullMarked;
