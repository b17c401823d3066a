package io.tidemark.account;

import io.tidemark.broker.protocol.ApiKey;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the requests of a client show of its settings and its work. The copy in an {@link Account} does not change. */
public final class ClientProfile {
    private static final int MOST_TOPICS = 32;

    private final String id;
    private final Set<String> topics = new LinkedHashSet<>();
    private final Map<ApiKey, When> lastRequests = new HashMap<>();
    private When lastSeen;
    When lastJoin;
    String groupId = "";
    boolean isReadCommitted;
    boolean asksForAllTopics;
    boolean awaitsFetch;
    int fetchMinBytes;
    int fetchMaxWaitMs;
    int pollIntervalMs;
    int throttleMs;
    int transactionTimeoutMs = Integer.MAX_VALUE;

    ClientProfile(String id, When when) {
        this.id = id;
        this.lastSeen = when;
        this.lastJoin = when;
    }

    void onRequest(ApiKey api, When when) {
        lastRequests.put(api, when);
        lastSeen = when;
    }

    void onTopic(String topic) {
        if (topics.size() < MOST_TOPICS) {
            topics.add(AccountKeeper.shortened(topic));
        }
    }

    ClientProfile copy() {
        ClientProfile copy = new ClientProfile(id, lastSeen);
        copy.topics.addAll(topics);
        copy.lastRequests.putAll(lastRequests);
        copy.groupId = groupId;
        copy.isReadCommitted = isReadCommitted;
        copy.fetchMinBytes = fetchMinBytes;
        copy.fetchMaxWaitMs = fetchMaxWaitMs;
        copy.pollIntervalMs = pollIntervalMs;
        copy.throttleMs = throttleMs;
        copy.transactionTimeoutMs = transactionTimeoutMs;
        copy.asksForAllTopics = asksForAllTopics;
        copy.awaitsFetch = awaitsFetch;
        return copy;
    }

    public String id() {
        return id;
    }

    /** Returns the group that it has last named; empty for none. */
    public String groupId() {
        return groupId;
    }

    /** Returns the first topics for whose metadata it has asked. */
    public Set<String> topics() {
        return Collections.unmodifiableSet(topics);
    }

    public Optional<When> last(ApiKey api) {
        return Optional.ofNullable(lastRequests.get(api));
    }

    public boolean hasSent(ApiKey... anyOf) {
        return Stream.of(anyOf).anyMatch(lastRequests::containsKey);
    }

    public When lastSeen() {
        return lastSeen;
    }

    public boolean isReadCommitted() {
        return isReadCommitted;
    }

    /** Returns true if it has had no answer to a fetch since it sent the last one. */
    public boolean awaitsFetch() {
        return awaitsFetch;
    }

    /** Returns true if it is a member of a group and asks for the metadata of all topics, as for a pattern. */
    public boolean hasPattern() {
        return asksForAllTopics && pollIntervalMs > 0;
    }

    public int fetchMinBytes() {
        return fetchMinBytes;
    }

    public int fetchMaxWaitMs() {
        return fetchMaxWaitMs;
    }

    /** Returns its {@code max.poll.interval.ms}; 0 if it has joined no group. */
    public int pollIntervalMs() {
        return pollIntervalMs;
    }

    public int transactionTimeoutMs() {
        return transactionTimeoutMs;
    }

    /** Returns the longest time for which a quota has held it back. */
    public int throttleMs() {
        return throttleMs;
    }
}
