package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.AssignorInput;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.Uuid;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;

/** Lets the group coordinator use an assignor that implements Kafka's interface (KIP-848, KIP-932). */
record KafkaAssignor(org.apache.kafka.coordinator.group.api.assignor.PartitionAssignor plugin)
        implements PartitionAssignor {
    private static final NodeLog LOG = NodeLog.of(KafkaAssignor.class);

    static PartitionAssignor of(Object plugin) {
        return new KafkaAssignor((org.apache.kafka.coordinator.group.api.assignor.PartitionAssignor) plugin);
    }

    @Override
    public String name() {
        return plugin.name();
    }

    @Override
    public SortedMap<String, Assignment> assign(AssignorInput input) {
        try {
            KafkaGroupSpec group = new KafkaGroupSpec(input);
            SortedMap<String, Assignment> assignments = new TreeMap<>();
            plugin.assign(group, group)
                    .members()
                    .forEach((memberId, assigned) -> assignments.put(memberId, assignmentOf(assigned)));
            return assignments;
        } catch (Exception | LinkageError | AssertionError e) {
            String failure = "The assignor " + plugin.getClass().getName() + " failed: " + e;
            LOG.warn("{}", failure, e);
            PluginCalls.reportIfError(plugin, e);
            throw new Rejection(ErrorCode.UNKNOWN_SERVER_ERROR, failure);
        }
    }

    private static Assignment assignmentOf(MemberAssignment assigned) {
        Map<Uuid, Set<Integer>> partitions = new TreeMap<>();
        assigned.partitions().forEach((topicId, numbers) -> partitions.put(KafkaGroupSpec.fromKafka(topicId), numbers));
        return Assignment.of(partitions);
    }
}
