/**
 * Calls share coordinators. Partition leaders read and write the state of deliveries through
 * {@link io.tidemark.broker.share.persister.SharePersister}, and group coordinators create and delete it. Each
 * {@link io.tidemark.broker.share.persister.StateApi} converts the calls of one API to and from its messages.
 *
 * <p>Facts: the coordinator is the leader of the partition of {@code __share_group_state} that the share partition maps
 * to; a coordinator gets one request at a time from a broker, with all similar calls that came up meanwhile; every call
 * is answered once.
 *
 * <p>Thread rule: on the node's loop only.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.share.persister;

import org.jspecify.annotations.NullMarked;
