package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.controller.Policies.ConfigChange;
import io.tidemark.broker.controller.Policies.NewTopic;
import io.tidemark.broker.controller.Policies.Policy;
import io.tidemark.broker.controller.Policies.Refusal;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.jspecify.annotations.Nullable;

/** Lets the controller ask a {@link CreateTopicPolicy} (KIP-108) or an {@link AlterConfigPolicy} (KIP-133). */
final class KafkaPolicies {
    private static final NodeLog LOG = NodeLog.of(KafkaPolicies.class);

    private KafkaPolicies() {}

    static Policy<NewTopic> ofTopics(Object plugin) {
        CreateTopicPolicy policy = (CreateTopicPolicy) plugin;
        return topic -> refusalOf(plugin, () -> policy.validate(metadataOf(topic)));
    }

    static Policy<ConfigChange> ofConfigs(Object plugin) {
        AlterConfigPolicy policy = (AlterConfigPolicy) plugin;
        return change -> refusalOf(plugin, () -> policy.validate(metadataOf(change)));
    }

    /** A policy gets either the numbers of partitions and replicas, or the replicas that the client has chosen. */
    private static CreateTopicPolicy.RequestMetadata metadataOf(NewTopic topic) {
        List<List<Integer>> replicas = topic.replicas();
        if (!topic.hasExplicitReplicas()) {
            return new CreateTopicPolicy.RequestMetadata(
                    topic.name(), replicas.size(), (short) replicas.getFirst().size(), null, topic.configs());
        }
        Map<Integer, List<Integer>> byPartition = new TreeMap<>();
        replicas.forEach(brokers -> byPartition.put(byPartition.size(), List.copyOf(brokers)));
        return new CreateTopicPolicy.RequestMetadata(topic.name(), null, null, byPartition, topic.configs());
    }

    private static AlterConfigPolicy.RequestMetadata metadataOf(ConfigChange change) {
        ConfigResource.Type type = ConfigResource.Type.forId(change.resource().type());
        return new AlterConfigPolicy.RequestMetadata(
                new ConfigResource(type, change.resource().name()), change.values());
    }

    private static @Nullable Refusal refusalOf(Object plugin, Runnable validation) {
        try {
            validation.run();
            return null;
        } catch (PolicyViolationException e) {
            return new Refusal(ErrorCode.POLICY_VIOLATION, Objects.requireNonNullElse(e.getMessage(), e.toString()));
        } catch (Exception | LinkageError | AssertionError e) {
            String failure = "The policy " + plugin.getClass().getName() + " failed: " + e;
            LOG.warn("{}", failure, e);
            PluginCalls.reportIfError(plugin, e);
            return new Refusal(ErrorCode.UNKNOWN_SERVER_ERROR, failure);
        }
    }
}
