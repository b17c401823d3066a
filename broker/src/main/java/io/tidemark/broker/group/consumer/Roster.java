package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.types.Uuid;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members of a group as they will be after the current request, and what follows from all of their subscriptions.
 *
 * @param members the members by id
 * @param patterns the resolved regular expressions of the group
 */
record Roster(SortedMap<String, ConsumerMember> members, SortedMap<String, ResolvedPattern> patterns) {
    Roster {
        members = Collections.unmodifiableSortedMap(members);
        patterns = Collections.unmodifiableSortedMap(patterns);
    }

    /** Returns the names of the topics that a member subscribes to. An expression that is not resolved matches none. */
    SortedSet<String> topicsOf(ConsumerMember member) {
        SortedSet<String> topics = new TreeSet<>(member.profile().subscription().topics());
        ResolvedPattern resolved = patterns.get(member.profile().subscription().pattern());
        if (resolved != null) {
            topics.addAll(resolved.topics());
        }
        return topics;
    }

    /** Returns the names of all subscribed topics. */
    SortedSet<String> topics() {
        SortedSet<String> topics = new TreeSet<>();
        members.values().forEach(member -> topics.addAll(topicsOf(member)));
        return topics;
    }

    /** Returns the assignor that most members prefer, or the default if no member prefers one. */
    String preferredAssignor(String defaultAssignor) {
        SortedMap<String, Integer> votes = new TreeMap<>(Collections.reverseOrder());
        for (ConsumerMember member : members.values()) {
            String assignor = member.profile().assignor();
            if (assignor != null) {
                votes.merge(assignor, 1, Integer::sum);
            }
        }
        String preferred = defaultAssignor;
        int most = 0;
        for (var vote : votes.entrySet()) {
            if (vote.getValue() > most) {
                preferred = vote.getKey();
                most = vote.getValue();
            }
        }
        return preferred;
    }

    /** @param current the current target assignment by member */
    AssignorInput assignorInput(SubscribedTopics topics, SortedMap<String, Assignment> current) {
        SortedMap<String, AssignorInput.Member> inputs = new TreeMap<>();
        SortedSet<Uuid> topicIds = new TreeSet<>();
        members.forEach((id, member) -> {
            SortedSet<Uuid> ofMember = topics.idsOf(topicsOf(member));
            topicIds.addAll(ofMember);
            inputs.put(
                    id,
                    new AssignorInput.Member(
                            member.instanceId(),
                            member.profile().rackId(),
                            ofMember,
                            current.getOrDefault(id, Assignment.EMPTY)));
        });
        return new AssignorInput(inputs, topics.partitionCounts(topicIds), isUniform(), topics.image());
    }

    private boolean isUniform() {
        MemberProfile.@Nullable Subscription first = null;
        for (ConsumerMember member : members.values()) {
            MemberProfile.Subscription subscription = member.profile().subscription();
            boolean isMixed =
                    subscription.hasPattern() && !subscription.topics().isEmpty();
            if (isMixed || (first != null && !first.equals(subscription))) {
                return false;
            }
            first = subscription;
        }
        return true;
    }
}
