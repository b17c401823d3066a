/**
 * Implements streams groups (KIP-1071), whose members are the threads of a Kafka Streams application. The first member sends
 * the topology, and the coordinator assigns its tasks. {@link io.tidemark.broker.group.streams.StreamsGroups} has the
 * groups of one shard. A decision works on a {@link io.tidemark.broker.group.streams.GroupDraft}, which shows each of its
 * steps what the records of the steps before will change.
 *
 * <p>Facts: a {@link io.tidemark.broker.group.streams.Topology} never changes while its group exists. Tasks are assigned
 * when all topics exist with the right numbers of partitions ({@link io.tidemark.broker.group.streams.TopicPlan}); the
 * coordinator returns the missing internal topics, and its caller creates them. A task is active in at most one member, and
 * a process has at most one copy of it. Apache Kafka 4.4 assigns no warm-up tasks yet, and neither does this package, but
 * members can have them in the log.
 *
 * <p>Pure and for one loop only, like all packages of groups.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.group.streams;

import org.jspecify.annotations.NullMarked;
