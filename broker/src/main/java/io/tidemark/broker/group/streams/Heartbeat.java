package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the heartbeat of a member that joins a streams group or is in it. Each step either rejects the request, or
 * writes what it changes to the draft of the group, where the next step sees it:
 *
 * <ol>
 *   <li>The member is identified, and its profile is updated.
 *   <li>The topology of the first member becomes that of the group. Those of other members are compared with it.
 *   <li>The topics of the topology are compared with those of the cluster.
 *   <li>If something has changed, the group gets a new epoch and a new target assignment.
 *   <li>The member moves one step nearer to its part of the target assignment.
 * </ol>
 */
final class Heartbeat {
    private final Memberships memberships;
    private final Assignments assignments;
    private final SubscribedTopics topics;

    Heartbeat(Memberships memberships, Assignments assignments, SubscribedTopics topics) {
        this.memberships = memberships;
        this.assignments = assignments;
        this.topics = topics;
    }

    /**
     * The effect of a heartbeat.
     *
     * @param before the member before the heartbeat
     * @param isAssigned false if the next target assignment is not due yet
     */
    record Outcome(StreamsMember before, StreamsMember after, Topology topology, TopicPlan plan, boolean isAssigned) {
        boolean hasNewTasks() {
            return !after.assigned().withoutEpochs().equals(before.assigned().withoutEpochs());
        }

        /** Returns whether other members have to learn where they can query which tasks. */
        boolean hasNewEndpoint() {
            MemberProfile.Endpoint endpoint = after.profile().process().endpoint();
            return !Objects.equals(endpoint, before.profile().process().endpoint())
                    || (endpoint != null && hasNewTasks());
        }
    }

    Outcome handle(GroupDraft draft, StreamsGroupHeartbeatRequest request, Caller caller) {
        Tasks owned = owned(request);
        StreamsMember before = memberships.identify(draft, request, owned);
        boolean isNew = draft.group().members().find(before.id()) == null;
        StreamsMember sent = before.with(before.profile().updated(request, caller));
        draft.write(sent);

        Topology topology = agree(draft, request.topology());
        TopicPlan plan = draft.group().live().plan(topology, topics);
        checkTasks(request.activeTasks(), plan);
        checkTasks(request.standbyTasks(), plan);
        checkTasks(request.warmupTasks(), plan);
        LiveState live = draft.group().live();
        live.onOffsets(sent.id(), live.offsetsOf(sent.id()).updated(request.taskOffsets(), request.taskEndOffsets()));

        boolean hasChanged = isNew || sent.profile().needsAssignmentAfter(before.profile());
        assignments.updateEpoch(draft, topology, plan, hasChanged);
        boolean isAssigned = assignments.updateTarget(draft, topology, plan);

        StreamsMember after = sent.with(reconciled(draft, sent, owned));
        draft.write(after);
        return new Outcome(before, after, topology, plan, isAssigned);
    }

    /** Returns the tasks that the member reports to have, or null if they have not changed. */
    private static @Nullable Tasks owned(StreamsGroupHeartbeatRequest request) {
        List<TaskIds> active = request.activeTasks();
        List<TaskIds> standby = request.standbyTasks();
        List<TaskIds> warmup = request.warmupTasks();
        return active == null || standby == null || warmup == null
                ? null
                : Tasks.of(read(active), read(standby), read(warmup));
    }

    private static SortedSet<TaskId> read(List<TaskIds> lists) {
        return TaskLists.read(lists, TaskIds::subtopologyId, TaskIds::partitions);
    }

    /**
     * Returns the topology of the group.
     *
     * @param sent the topology of a member that joins, or null
     */
    private static Topology agree(GroupDraft draft, StreamsGroupHeartbeatRequest.@Nullable Topology sent) {
        Topology known = draft.group().topology();
        if (sent != null && known == null) {
            draft.write(GroupRecords.topology(draft.group().id(), sent));
            known = draft.group().topology();
        }
        if (known == null) {
            throw new Rejection(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "The group has no topology. The member has to join again and send it");
        }
        if (sent != null
                && sent.epoch() >= known.epoch()
                && !Topology.of(GroupRecords.value(sent)).equals(known)) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "The topology with epoch " + sent.epoch() + " differs from that of the group, which has epoch "
                            + known.epoch()
                            + ". Stop the application and delete the group before you change its topology");
        }
        return known;
    }

    private static void checkTasks(@Nullable List<TaskIds> owned, TopicPlan plan) {
        if (owned == null || !plan.isReady()) {
            return;
        }
        for (TaskIds tasks : owned) {
            Integer count = plan.taskCounts().get(tasks.subtopologyId());
            if (count == null
                    || tasks.partitions().stream().anyMatch(partition -> partition < 0 || partition >= count)) {
                throw new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "The member reports tasks " + tasks.partitions() + " of subtopology " + tasks.subtopologyId()
                                + ", but the topology has only " + plan.taskCounts() + " tasks by subtopology");
            }
        }
    }

    private static MemberProgress reconciled(GroupDraft draft, StreamsMember member, @Nullable Tasks owned) {
        StreamsGroup group = draft.group();
        return new Reconciliation(
                        group.members().byId().values(),
                        member,
                        group.target().of(member.id()),
                        group.target().epoch(),
                        owned)
                .next();
    }
}
