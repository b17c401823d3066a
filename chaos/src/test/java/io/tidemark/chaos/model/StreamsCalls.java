package io.tidemark.chaos.model;

import io.tidemark.Cluster;
import io.tidemark.assertions.GroupAssert;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;

/** A streams group on the topic "probe", which has one partition. */
final class StreamsCalls {
    private StreamsCalls() {}

    static void join(Trial trial) {
        String id = trial.newName("streams");
        trial.call("StreamsCalls.join(cluster, '" + id + "')", () -> join(trial.cluster, id));
        Claims claims = new Claims(trial);
        var group = GroupChecks.group(trial, claims, id);
        group.passes("hasType('streams')", it -> it.hasType("streams"));
        group.passesOnlyFor(0, "hasTopologyEpoch", GroupAssert::hasTopologyEpoch);
        group.passes("hasActiveTasks('0_0')", it -> it.hasActiveTasks("0_0"));
        group.fails("hasActiveTasks()", it -> it.hasActiveTasks());
        group.passes("hasStandbyTasks()", it -> it.hasStandbyTasks());
        group.fails("hasStandbyTasks('0_0')", it -> it.hasStandbyTasks("0_0"));
        claims.checkAll();
        trial.chaos(
                "group('" + id + "').expireMember(cluster.group('" + id + "').snapshot().members().get(0).clientId())",
                chaos -> chaos.group(id)
                        .expireMember(trial.cluster
                                .group(id)
                                .snapshot()
                                .members()
                                .get(0)
                                .clientId()));
    }

    /** Returns when the member was given its task. */
    static void join(Cluster cluster, String id) {
        StreamsGroupHeartbeatRequest request = new StreamsGroupHeartbeatRequest()
                .setGroupId(id)
                .setMemberId("member")
                .setProcessId("process")
                .setRebalanceTimeoutMs(60_000)
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("probe")))))
                .setActiveTasks(new ArrayList<>())
                .setStandbyTasks(new ArrayList<>())
                .setWarmupTasks(new ArrayList<>())
                .setClientTags(new ArrayList<>());
        Wire.until("the task of the streams group", () -> {
            int coordinator = Wire.groupCoordinator(cluster, id);
            if (coordinator < 0) {
                return false;
            }
            var tasks = cluster.broker(coordinator)
                    .send(request)
                    .as(StreamsGroupHeartbeatResponse.class)
                    .activeTasks();
            return tasks != null && !tasks.isEmpty();
        });
    }
}
