package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.streams.Heartbeat.Outcome;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse.TaskIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells a member the effect of its heartbeat. */
final class HeartbeatResponses {
    /** The first version with the status {@link GroupStatus#MISSING_CLIENT_TAGS}, and with a long recovery lag. */
    private static final short TAGS_VERSION = 1;

    private final StreamsSettings settings;

    HeartbeatResponses(StreamsSettings settings) {
        this.settings = settings;
    }

    StreamsGroupHeartbeatResponse of(
            StreamsGroup group, StreamsGroupHeartbeatRequest request, Outcome outcome, short apiVersion) {
        StreamsMember member = outcome.after();
        Tasks tasks = member.assigned();
        StreamsGroupHeartbeatResponse response = new StreamsGroupHeartbeatResponse()
                .setMemberId(member.id())
                .setMemberEpoch(member.epoch())
                .setHeartbeatIntervalMs(settings.heartbeatIntervalMs(group.id()))
                .setTaskOffsetIntervalMs(settings.taskOffsetIntervalMs(group.id()))
                .setAcceptableRecoveryLag(settings.acceptableRecoveryLag(group.id()))
                .setStatus(statuses(group, outcome, apiVersion));
        boolean joins = request.memberEpoch() == MemberProfile.JOIN_EPOCH;
        if (joins || outcome.hasNewTasks()) {
            response.setActiveTasks(lists(tasks.active().keySet()))
                    .setStandbyTasks(lists(tasks.standby()))
                    .setWarmupTasks(lists(tasks.warmup()));
        }
        response.setEndpointInformationEpoch(group.live().endpointsVersion());
        if (request.endpointInformationEpoch() != group.live().endpointsVersion()) {
            response.setPartitionsByUserEndpoint(
                    Endpoints.of(group.members().byId().values(), outcome.topology(), outcome.plan()));
        }
        return response;
    }

    private static List<TaskIds> lists(Collection<TaskId> tasks) {
        return TaskLists.write(
                tasks,
                (subtopologyId, partitions) ->
                        new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions));
    }

    /** Returns everything that a user has to know or to mend. An empty list says that all is well. */
    private List<Status> statuses(StreamsGroup group, Outcome outcome, short apiVersion) {
        List<Status> statuses = new ArrayList<>();
        MemberProfile profile = outcome.after().profile();
        if (profile.topologyEpoch() < outcome.topology().epoch()) {
            statuses.add(GroupStatus.STALE_TOPOLOGY.with("The member has the topology with epoch "
                    + profile.topologyEpoch() + ", and the group that with epoch "
                    + outcome.topology().epoch()));
        }
        if (!outcome.isAssigned()) {
            statuses.add(GroupStatus.ASSIGNMENT_DELAYED.with("The next assignment waits for further changes"));
        }
        add(statuses, outcome.plan().fault());
        String stopRequester = group.live().stopRequester();
        if (stopRequester != null) {
            statuses.add(GroupStatus.SHUTDOWN_APPLICATION.with(
                    "Member " + stopRequester + " has asked all members to stop"));
        }
        List<String> missingTags = new ArrayList<>(settings.clientTags(group.id()));
        missingTags.removeAll(profile.process().tags().keySet());
        if (!missingTags.isEmpty() && apiVersion >= TAGS_VERSION) {
            statuses.add(GroupStatus.MISSING_CLIENT_TAGS.with(
                    "The member has no value for these tags of streams.rack.aware.assignment.tags: " + missingTags));
        }
        return statuses;
    }

    private static void add(List<Status> statuses, @Nullable Status status) {
        if (status != null) {
            // A copy, because the plan outlasts this response, whose detail may be extended.
            statuses.add(new Status().setStatusCode(status.statusCode()).setStatusDetail(status.statusDetail()));
        }
    }
}
