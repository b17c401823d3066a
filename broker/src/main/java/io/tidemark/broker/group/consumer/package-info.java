/**
 * Implements consumer groups (KIP-848). Members send ConsumerGroupHeartbeat requests, and the coordinator answers with
 * the partitions that they own. {@link io.tidemark.broker.group.consumer.ConsumerGroups} handles requests, records and
 * timeouts.
 *
 * <p>Facts: logged state changes only in replay. A partition moves to its new owner after the old one has released it.
 * Members can also use the classic protocol, so that an application can change its protocol while it is running.
 *
 * <p>Pure and for one loop only, like all packages of groups.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.consumer;

import org.jspecify.annotations.NullMarked;
