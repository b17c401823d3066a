package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.MemberProtocol;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The properties that a member has sent about itself. They are logged in one record.
 *
 * @param instanceId the instance id of a static member, or null
 * @param rackId the member's rack, or null
 * @param clientId the client id of the last request
 * @param clientHost the client's address in Kafka's format
 * @param rebalanceTimeoutMs the time for the member to revoke partitions, or -1 until it is known
 * @param subscription the topics that the member subscribes to
 * @param assignor the name of the server-side assignor that the member prefers, or null
 * @param classic the properties that only members of the classic protocol send; null for the consumer protocol
 */
record MemberProfile(
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        int rebalanceTimeoutMs,
        Subscription subscription,
        @Nullable String assignor,
        @Nullable ClassicTerms classic) {
    /** The profile of a member that has not sent anything yet. */
    static final MemberProfile NEW = new MemberProfile(null, null, "", "", -1, Subscription.NONE, null, null);

    /**
     * The subscribed topics: those in the list and those that match the pattern.
     *
     * @param pattern a regular expression for RE2/J, or empty if there is none
     */
    record Subscription(SortedSet<String> topics, String pattern) {
        static final Subscription NONE = new Subscription(Collections.emptySortedSet(), "");

        Subscription {
            topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
        }

        static Subscription of(Collection<String> topics, String pattern) {
            return new Subscription(new TreeSet<>(topics), pattern);
        }

        boolean hasPattern() {
            return !pattern.isEmpty();
        }
    }

    /**
     * The properties of a member that uses the classic protocol in a consumer group.
     *
     * @param protocols the client-side assignors that the member supports, with its subscription for each
     */
    record ClassicTerms(int sessionTimeoutMs, List<MemberProtocol> protocols) {
        ClassicTerms {
            protocols = List.copyOf(protocols);
        }

        /** Returns the protocol that the coordinator reports to the member. */
        MemberProtocol first() {
            return protocols.getFirst();
        }
    }

    boolean usesClassicProtocol() {
        return classic != null;
    }

    boolean isStatic() {
        return instanceId != null;
    }

    /** Returns this profile with the fields of a heartbeat. Fields that are not set have not changed. */
    MemberProfile updated(ConsumerGroupHeartbeatRequest request, Caller caller) {
        List<String> topics = request.subscribedTopicNames();
        String pattern = request.subscribedTopicRegex();
        return new MemberProfile(
                orElse(request.instanceId(), instanceId),
                orElse(request.rackId(), rackId),
                caller.clientId(),
                caller.clientHost(),
                request.rebalanceTimeoutMs() == -1 ? rebalanceTimeoutMs : request.rebalanceTimeoutMs(),
                Subscription.of(
                        topics == null ? subscription.topics : topics,
                        pattern == null ? subscription.pattern : pattern),
                orElse(request.serverAssignor(), assignor),
                null);
    }

    static @Nullable String orElse(@Nullable String given, @Nullable String known) {
        return given == null ? known : given;
    }
}
