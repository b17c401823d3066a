package io.tidemark.broker.faults.request;

import io.tidemark.broker.faults.request.RequestFacts.TopicPart;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.types.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the partitions in the fetch session (KIP-227) of one connection, because its requests only contain changes. If
 * the session began before the first fault was declared, its content is unknown and the client must start a new
 * session.
 */
final class FetchTopics {
    private static final int NEW_SESSION = 0;
    private static final int NO_SESSION = -1;

    private final Map<Topic, Map<Integer, Long>> partitions = new HashMap<>();
    private boolean isKnown;
    private int sessionEpoch;

    private record Topic(String name, Uuid topicId) {}

    /**
     * Applies a request to the session. Returns false if the content of the session is unknown, so that the client must
     * be told to start a new one.
     */
    boolean follow(FetchRequest request) {
        if (request.sessionEpoch() == NEW_SESSION || request.sessionEpoch() == NO_SESSION) {
            partitions.clear();
            isKnown = true;
        } else if (request.sessionEpoch() != sessionEpoch + 1) {
            // Requests in between were not read, because no fault needed them.
            isKnown = false;
        }
        sessionEpoch = request.sessionEpoch();
        if (!isKnown) {
            return false;
        }
        for (FetchRequest.FetchTopic topic : request.topics()) {
            Map<Integer, Long> fetched =
                    partitions.computeIfAbsent(new Topic(topic.topic(), topic.topicId()), any -> new TreeMap<>());
            topic.partitions().forEach(partition -> fetched.put(partition.partition(), partition.fetchOffset()));
        }
        for (FetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            Topic key = new Topic(topic.topic(), topic.topicId());
            Map<Integer, Long> fetched = partitions.getOrDefault(key, new TreeMap<>());
            topic.partitions().forEach(fetched::remove);
            if (fetched.isEmpty()) {
                partitions.remove(key);
            }
        }
        return true;
    }

    /** Returns all partitions in the session. */
    List<TopicPart> parts() {
        return partitions.entrySet().stream()
                .map(entry -> new TopicPart(
                        entry.getKey().name(),
                        entry.getKey().topicId(),
                        Set.copyOf(entry.getValue().keySet())))
                .toList();
    }

    /** Returns the offset from which a partition is fetched, or null if the session does not have it. */
    @Nullable
    Long fetchOffset(String topic, Uuid topicId, int partition) {
        return partitions.getOrDefault(new Topic(topic, topicId), Map.of()).get(partition);
    }
}
