package io.tidemark.broker.controller;

import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The policies with which an operator restricts new topics (KIP-108) and changes of configs (KIP-133). The controller asks
 * them after its own checks, also if a request only validates.
 *
 * @param topics the policy of {@code create.topic.policy.class.name}
 * @param configs the policy of {@code alter.config.policy.class.name}
 */
public record Policies(Policy<NewTopic> topics, Policy<ConfigChange> configs) {
    /** Allows everything. */
    public static final Policies NONE = new Policies(new AllowAll<>(), new AllowAll<>());

    /** Decides on one part of a request. */
    public interface Policy<T> {
        /** Returns why the part is refused, or null if it is allowed. */
        @Nullable
        Refusal check(T part);
    }

    /** The error and the message for the client. */
    public record Refusal(ErrorCode error, String message) {}

    /**
     * A topic that a client wants to create.
     *
     * @param replicas the brokers of each partition
     * @param hasExplicitReplicas whether the client has chosen the brokers
     * @param configs the configs that the client has set
     */
    public record NewTopic(
            String name,
            List<List<Integer>> replicas,
            boolean hasExplicitReplicas,
            SortedMap<String, String> configs) {}

    /** @param values the new values of the configs that change; null for one that is deleted */
    public record ConfigChange(ConfigResource resource, SortedMap<String, @Nullable String> values) {}

    void requireAllowed(NewTopic topic) {
        // As in Kafka, the configs of a new topic are a change of configs too.
        if (!topic.configs().isEmpty()) {
            requireAllowed(new ConfigChange(ConfigResource.topic(topic.name()), new TreeMap<>(topic.configs())));
        }
        reject(topics.check(topic));
    }

    void requireAllowed(ConfigChange change) {
        reject(configs.check(change));
    }

    private static void reject(@Nullable Refusal refusal) {
        if (refusal != null) {
            throw new Rejection(refusal.error(), refusal.message());
        }
    }

    private record AllowAll<T>() implements Policy<T> {
        @Override
        public @Nullable Refusal check(T part) {
            return null;
        }
    }
}
