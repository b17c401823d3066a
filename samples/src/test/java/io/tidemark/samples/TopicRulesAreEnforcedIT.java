package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.junit5.KafkaCluster;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;

/** A team tests the policy that its brokers load, and how an application takes a refusal. */
class TopicRulesAreEnforcedIT {
    // docs: policy
    @Test
    @KafkaCluster(
            config = {
                "create.topic.policy.class.name=io.tidemark.samples.TopicRules",
                "tidemark.plugin.topic.rules.prefix=shop."
            })
    void topicOfAnotherTeamIsRefused(Admin admin) throws Exception {
        CreateTopicsResult result = admin.createTopics(
                List.of(new NewTopic("shop.orders", 1, (short) 1), new NewTopic("salaries", 1, (short) 1)));

        result.values().get("shop.orders").get();
        assertThatThrownBy(result.values().get("salaries")::get).hasCauseInstanceOf(PolicyViolationException.class);
    }
    // docs: end
}
