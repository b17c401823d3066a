package io.tidemark.internal.nodes.plugins;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Refuses topics whose names begin with a configured prefix. The message contains all that the policy was told. */
public class EchoPolicy implements CreateTopicPolicy, AlterConfigPolicy {
    private String prefix;

    @Override
    public void configure(Map<String, ?> configs) {
        prefix = Objects.requireNonNull((String) configs.get("refused.prefix"), "refused.prefix is missing");
    }

    @Override
    public void validate(CreateTopicPolicy.RequestMetadata topic) {
        if (topic.topic().equals("crash")) {
            throw new IllegalStateException("a bug in the policy");
        }
        if (topic.topic().startsWith(prefix)) {
            throw new PolicyViolationException(topic.numPartitions() + " " + topic.replicationFactor() + " "
                    + topic.replicasAssignments() + " " + topic.configs());
        }
    }

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata change) {
        if (change.configs().containsKey("retention.ms")
                && !change.resource().name().startsWith("__")) {
            throw new PolicyViolationException(
                    change.resource().type() + " " + change.resource().name() + " " + new TreeMap<>(change.configs()));
        }
    }

    @Override
    public void close() {}
}
