package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The typed parts of a {@link TimelineEvent}. Decide by these, because the text of an event may be reworded.
 *
 * <pre>{@code
 * boolean wasDeleted = cluster.timeline().stream().anyMatch(event -> event.detail() == EventDetail.Mark.TOPIC_DELETED);
 * }</pre>
 */
@ApiStatus.Experimental
public sealed interface EventDetail {
    /** A detail that has no values. */
    enum Mark implements EventDetail {
        /** The event has no typed parts beside its kind and its subject. */
        NONE,
        /** The topic was deleted. */
        TOPIC_DELETED,
        /** The new generation of a classic group has no member. */
        GROUP_EMPTY,
        /** The log line is a warning or an error. */
        PROBLEM_LOGGED,
        /** The failed test begins here. Only evidence has this event. */
        TEST_BEGINS,
        /** An assertion of Tidemark fails here. Only evidence has this event. */
        ASSERTION_FAILS,
        /** The warning says that the timeline or the evidence is incomplete. */
        GAP
    }

    /** What a test has done to a cluster. */
    enum Action {
        /** It has killed a node. */
        KILL,
        /** It has stopped a node. */
        STOP,
        /** It has paused a node. */
        PAUSE,
        /** It has let the host of a node vanish. */
        VANISH,
        /** It has cut the power of a node. */
        POWER_LOSS,
        /** It has let a node refuse connections. */
        REFUSE_CONNECTIONS,
        /** It has moved a broker to another address. */
        MOVE,
        /** It has elected a leader that was not in the ISR. */
        UNCLEAN_ELECTION,
        /** It has healed all links between the nodes. */
        HEAL_LINKS,
        /** It has healed the whole cluster. */
        HEAL,
        /** It has reset the cluster. */
        RESET,
        /** It has healed a disk that had no fault. */
        NO_CHANGE,
        /** It has begun or ended another fault, or has changed the cluster in another way. */
        OTHER
    }

    /**
     * The parts of an event of the kind {@code FAULT}.
     *
     * @param action what the test has done
     * @param brokerId the broker that is the subject of the event, if it is one
     * @param isSentence true if the text is a whole sentence, as in evidence, and false if it continues the subject
     */
    record Fault(Action action, OptionalInt brokerId, boolean isSentence) implements EventDetail {}

    /**
     * The parts of an event of the kind {@code TRIGGERED}.
     *
     * @param clientId the {@code client.id} of the request that the fault has met; empty for a link or a disk
     * @param isSentence true if the text is a whole sentence, as in evidence, and false if it continues the subject
     */
    record Trigger(Optional<String> clientId, boolean isSentence) implements EventDetail {}

    /**
     * The ISR of a partition after an event of the kind {@code LEADER} or {@code ISR}.
     *
     * @param brokerIds in ascending order
     */
    record Isr(List<Integer> brokerIds) implements EventDetail {}

    /**
     * A config that was set or removed.
     *
     * @param topic the topic, if the config belongs to one
     * @param isDefaultOfBrokers true if the config belongs to all brokers
     * @param name the name of the config
     * @param value empty if the config was removed, or if it is secret
     */
    record Config(Optional<String> topic, boolean isDefaultOfBrokers, String name, Optional<String> value)
            implements EventDetail {}

    /**
     * A change of the offset of a group in one partition.
     *
     * @param partition for example {@code orders-0}
     * @param offset negative if the group has no offset there any more
     * @param isCommitted false if the offset is in a transaction that is open or was aborted
     */
    record Offset(String partition, long offset, boolean isCommitted) implements EventDetail {}

    /**
     * The new state of a transaction.
     *
     * @param state as Kafka names it, for example {@code Ongoing}
     * @param partitions for example {@code orders-0}
     */
    record Transaction(String state, List<String> partitions) implements EventDetail {}

    /**
     * A connection of a client that has begun or ended.
     *
     * @param clientId its {@code client.id}
     * @param isOpen false if the connection has ended
     * @param isLost true if it has ended with an error
     */
    record Connection(String clientId, boolean isOpen, boolean isLost) implements EventDetail {}

    /**
     * An impaired partition that the failed test has not used. Only evidence has this event.
     *
     * @param partition for example {@code orders-0}
     */
    record Unused(String partition) implements EventDetail {}

    /** What an observation says about the failure of a test. Only evidence has these events. */
    enum Finding implements EventDetail {
        /** A record or a client has come to harm. */
        CAUSE,
        /** A healthy application rarely does this. */
        LIKELY_CAUSE,
        /** Healthy applications do this too. */
        POSSIBLE_CAUSE,
        /** The application has gone on to later input after this error. */
        EARLIER_ERROR,
        /** It may explain the failure in another way, as the state of a partition can. */
        OTHER,
        /** It explains nothing, and only says what else has happened. */
        CONTEXT
    }
}
