package io.tidemark.broker.protocol;

import io.tidemark.broker.types.Uuid;

/**
 * Receives the entities that a message names, for example the topics and the group of an OffsetCommit request. Each
 * method does nothing unless it is overridden. A field that is null is not reported.
 *
 * <p>Kafka's message specs mark the fields that name an entity with {@code entityType}. They do not mark topic ids,
 * partitions, and the group ids in requests for share group state. The generator recognises these by name: a
 * {@code uuid} called {@code TopicId}, a {@code string} called {@code GroupId}, and the partition numbers beside a topic
 * or in its list of partitions.
 *
 * <p>Names whose type depends on another field are not reported: the keys of FindCoordinator, the resources of configs
 * and ACLs, and the entities of quotas. Records of coordinators report nothing, because their specs mark no field.
 *
 * @see ApiMessage#visitEntities
 */
@org.jetbrains.annotations.ApiStatus.Internal
public interface EntityVisitor {
    /**
     * Called for each topic, also for those that a fetch removes from its session.
     *
     * @param name the name; empty if the message only has the id
     * @param topicId the id; zero if the message only has the name
     */
    default void topic(String name, Uuid topicId) {}

    /**
     * Called for each partition that the message lists for a topic, after the call for the topic and before that for
     * the next one. A topic without partitions is named as a whole.
     */
    default void partition(int partition) {}

    default void groupId(String groupId) {}

    default void transactionalId(String transactionalId) {}

    /** Called for each producer id, also for -1, which stands for none. */
    default void producerId(long producerId) {}

    /** Called for each id of a broker or controller, also for negative ones, which consumers send as replica id. */
    default void brokerId(int brokerId) {}
}
