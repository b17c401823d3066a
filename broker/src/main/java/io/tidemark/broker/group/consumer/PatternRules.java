package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;

/**
 * Finds the topics that match the regular expressions of members. The expressions have the syntax of RE2/J and must match
 * the whole name. All expressions of a group are looked up together, so that new topics cause one rebalance only.
 *
 * <p>As in Kafka, the look-up finds only topics that one member may describe: the one whose request has started it.
 */
final class PatternRules {
    /** The shortest time between two look-ups for a group. */
    private static final long MIN_INTERVAL_MS = 10_000;

    private final ConsumerSettings settings;
    private final SubscribedTopics topics;
    private final MemberTimeouts timeouts;
    /** The members whose requests have started the look-ups, by group. Their rights decide which topics are found. */
    private final Map<String, Connection> askers = new TreeMap<>();

    PatternRules(ConsumerSettings settings, SubscribedTopics topics, MemberTimeouts timeouts) {
        this.settings = settings;
        this.topics = topics;
        this.timeouts = timeouts;
    }

    /** The effect of a request on the member's regular expression. */
    enum Change {
        NONE,
        /** The member has another expression, whose topics are not known yet. */
        CHANGED,
        /** The member has another expression or none, and its topics are known. */
        CHANGED_AND_RESOLVED
    }

    /**
     * Handles the expression of a member that has sent a request, and looks up the expressions of the group if necessary.
     *
     * @param connection the connection of the member
     * @throws Rejection if the expression is invalid
     */
    Change update(
            ConsumerGroup group,
            ConsumerMember before,
            ConsumerMember after,
            Connection connection,
            ResultBuilder builder) {
        String old = before.profile().subscription().pattern();
        String pattern = after.profile().subscription().pattern();
        Change change = old.equals(pattern) ? Change.NONE : change(group, pattern);
        boolean isNew = change != Change.NONE && !pattern.isEmpty() && group.subscribersOf(pattern) == 0;
        if (isNew) {
            compile(pattern);
        }
        if (change != Change.NONE && !old.isEmpty() && group.subscribersOf(old) == 1) {
            builder.record(ConsumerRecords.patternTombstone(group.id(), old));
        }
        if (mustLookUp(group, after, isNew, builder.nowMs())) {
            askers.put(group.id(), connection);
            timeouts.lookUpPatterns(group, builder.nowMs());
        }
        return change;
    }

    private static Change change(ConsumerGroup group, String pattern) {
        boolean isKnown = pattern.isEmpty()
                || (group.subscribersOf(pattern) > 0 && group.patterns().containsKey(pattern));
        return isKnown ? Change.CHANGED_AND_RESOLVED : Change.CHANGED;
    }

    private boolean mustLookUp(ConsumerGroup group, ConsumerMember changed, boolean isNew, long nowMs) {
        Set<String> subscribed = subscribed(group.rosterWith(changed));
        if (subscribed.isEmpty()) {
            return false;
        }
        SortedMap<String, ResolvedPattern> resolved = group.patterns();
        if (resolved.isEmpty()) {
            return true;
        }
        ResolvedPattern last = resolved.get(resolved.firstKey());
        long sinceMs = last == null ? Long.MAX_VALUE : nowMs - last.timestampMs();
        return sinceMs > MIN_INTERVAL_MS
                && (isNew
                        || subscribed.size() != resolved.size()
                        || (last != null && last.metadataOffset() < topics.newestTopicOffset())
                        || sinceMs > settings.patternRefreshIntervalMs());
    }

    private static SortedSet<String> subscribed(Roster roster) {
        SortedSet<String> patterns = new TreeSet<>();
        for (ConsumerMember member : roster.members().values()) {
            if (member.profile().subscription().hasPattern()) {
                patterns.add(member.profile().subscription().pattern());
            }
        }
        return patterns;
    }

    private static BoundedPattern compile(String pattern) {
        try {
            return BoundedPattern.ofRe2(pattern);
        } catch (PatternSyntaxException e) {
            throw new Rejection(
                    ErrorCode.INVALID_REGULAR_EXPRESSION,
                    "The regular expression [" + e.getPattern() + "] is invalid in RE2's syntax: "
                            + e.getDescription());
        }
    }

    /** Looks up the topics for all expressions of a group. Other topics than before increase the group epoch. */
    void lookUp(ConsumerGroup group, ResultBuilder builder) {
        Connection known = askers.remove(group.id());
        Connection asker = known == null ? Connection.UNKNOWN : known;
        SortedMap<String, ResolvedPattern> resolved = new TreeMap<>(group.patterns());
        boolean hasChanged = false;
        for (String pattern : subscribed(group.roster())) {
            ResolvedPattern next =
                    ResolvedPattern.of(matching(pattern, asker), topics.image().lastOffset(), builder.nowMs());
            ResolvedPattern before = resolved.put(pattern, next);
            hasChanged |= !next.topics().equals(before == null ? new TreeSet<String>() : before.topics());
            builder.record(ConsumerRecords.pattern(group.id(), pattern, next));
        }
        long hash = topics.hashOf(new Roster(group.members(), resolved).topics());
        if (hasChanged || hash != group.metadataHash()) {
            builder.record(ConsumerRecords.epoch(group.id(), group.epoch() + 1, hash));
        }
    }

    private SortedSet<String> matching(String pattern, Connection asker) {
        SortedSet<String> matching = new TreeSet<>();
        BoundedPattern compiled = compile(pattern);
        for (String topic : topics.image().topics().byName().keySet()) {
            if (compiled.matches(topic) && asker.mayDescribe(topic)) {
                matching.add(topic);
            }
        }
        return matching;
    }
}
