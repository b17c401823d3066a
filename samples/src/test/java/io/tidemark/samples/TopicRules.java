package io.tidemark.samples;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** A policy for Kafka's controllers: the names of topics begin with the prefix of the team. */
public final class TopicRules implements CreateTopicPolicy {
    private String prefix;

    @Override
    public void configure(Map<String, ?> configs) {
        prefix = (String) configs.get("topic.rules.prefix");
    }

    @Override
    public void validate(RequestMetadata request) {
        if (!request.topic().startsWith(prefix) && !request.topic().startsWith("__")) {
            throw new PolicyViolationException("The name of a topic must begin with " + prefix);
        }
    }

    @Override
    public void close() {}
}
