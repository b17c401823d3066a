package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse;
import io.tidemark.broker.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.settings.TopicSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Creates topics. Thread-safe. */
final class ClusterTopics {
    private final SplittableRandom random;
    private final ClusterNodes nodes;
    /** The topics that the fixture has created. */
    private final Queue<Uuid> created = new ConcurrentLinkedQueue<>();

    /** The topics that are being created. A second call for one of them waits, so that it cannot take the topic for its own. */
    private final Set<String> underWay = new HashSet<>();

    private final TopicCreation creation;

    /** @param isShared true if others use the cluster too */
    ClusterTopics(SplittableRandom random, ClusterNodes nodes, boolean isShared) {
        this.creation = new TopicCreation(nodes, isShared, created::add);
        this.random = random;
        this.nodes = nodes;
    }

    /** Creates topics. On return they have their leaders, and every connected broker knows them and is in their ISRs. */
    List<String> create(List<TopicSpec> wanted, long timeoutMs) {
        // Read first, so that a broker that halts over the new topic fails the wait.
        List<Integer> connected = nodes.connectivity().connectedBrokerIds();
        List<TopicSpec> named = named(wanted);
        List<String> names = named.stream()
                .map(topic -> Objects.requireNonNull(topic.name()))
                .toList();
        Readiness.awaitNothing(nodes, () -> claim(names), "Another thread is still creating topics", timeoutMs);
        try {
            creation.create(named, timeoutMs);
            Readiness.awaitAmong(nodes, connected, names, timeoutMs);
        } finally {
            release(names);
        }
        return names;
    }

    /** Returns true if the fixture has created the topic with this id. */
    boolean hasCreated(String topicId) {
        return created.stream().anyMatch(id -> id.toString().equals(topicId));
    }

    /** Claims all names, or none. Returns those that another thread has. */
    private synchronized List<String> claim(List<String> names) {
        List<String> taken = names.stream().filter(underWay::contains).toList();
        if (taken.isEmpty()) {
            underWay.addAll(names);
        }
        return taken;
    }

    private synchronized void release(List<String> names) {
        names.forEach(underWay::remove);
    }

    /** Returns the topics, with a random name for each one that has none. */
    synchronized List<TopicSpec> named(List<TopicSpec> wanted) {
        return wanted.stream()
                .map(topic -> topic.name() == null
                        ? topic.named("topic-" + Long.toString(random.nextLong() >>> 1, 36))
                        : topic)
                .toList();
    }

    /**
     * Deletes the topics that the fixture has created. They are identified by their ids, so that a topic that has got the
     * name of one of them meanwhile is kept.
     *
     * @return the names of the deleted topics, which brokers may still know for a moment
     */
    List<String> deleteCreated() {
        DeleteTopicsRequest request =
                new DeleteTopicsRequest().setTimeoutMs((int) Math.min(nodes.timeoutMs(), Integer.MAX_VALUE));
        for (Uuid id = created.poll(); id != null; id = created.poll()) {
            request.topics().add(new DeleteTopicState().setName(null).setTopicId(id));
        }
        if (request.topics().isEmpty()) {
            return List.of();
        }
        List<DeletableTopicResult> results = nodes.callController(
                        request, DeleteTopicsResponse.class, "delete the topics of the test")
                .responses();
        results.stream()
                .filter(result -> result.errorCode() != ErrorCode.NONE.code()
                        && result.errorCode() != ErrorCode.UNKNOWN_TOPIC_ID.code())
                .findFirst()
                .ifPresent(result -> {
                    throw new ClusterException("Topic [" + result.name() + "] of the test could not be deleted: "
                            + ErrorCode.forCode(result.errorCode()) + "; delete it yourself");
                });
        return results.stream()
                .map(DeletableTopicResult::name)
                .filter(Objects::nonNull)
                .toList();
    }
}
