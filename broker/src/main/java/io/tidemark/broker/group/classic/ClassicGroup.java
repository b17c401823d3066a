package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.classic.GroupState.PreparingRebalance;
import io.tidemark.broker.group.shared.Committer;
import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.group.shared.Group;
import io.tidemark.broker.group.shared.MigratingGroup;
import io.tidemark.broker.group.shared.OffsetRetention;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A classic consumer group: its members, its generation and the state of its rebalance.
 *
 * <pre>
 *            first member             all joined, or time up            leader's assignment
 *   Empty ------------------> PreparingRebalance --------> CompletingRebalance --------> Stable
 *     ^                          |   ^    ^                      |                          |
 *     |      all have left       |   |    +--- join, leave, -----+                          |
 *     +--------------------------+   |         expiry                                       |
 *                                    +--------------------- join, leave, expiry ------------+
 *   Dead: from every state, when the group is deleted.
 * </pre>
 *
 * This class stores the members and allows only legal state transitions. {@code JoinRules}, {@code SyncRules},
 * {@code LeaveRules} and {@code Rebalances} decide which changes to make.
 */
final class ClassicGroup implements Group {
    private final String id;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, String> staticMemberIds = new TreeMap<>();
    private final Set<String> pendingMembers = new LinkedHashSet<>();
    private final Set<String> pendingSyncs = new LinkedHashSet<>();
    private GroupState state = new GroupState.Empty();
    private long stateSinceMs;
    private int generation;
    private @Nullable String protocolType;
    private @Nullable String protocolName;
    private @Nullable String leaderId;

    ClassicGroup(String id, long nowMs) {
        this.id = id;
        this.stateSinceMs = nowMs;
    }

    /** Restores a group from its record in the log. It is stable if it has members, else empty. */
    static ClassicGroup restored(
            String id,
            int generation,
            String protocolType,
            @Nullable String protocolName,
            @Nullable String leaderId,
            long stateSinceMs,
            List<Member> members) {
        ClassicGroup group = new ClassicGroup(id, stateSinceMs);
        group.generation = generation;
        group.protocolType = protocolType.isEmpty() ? null : protocolType;
        group.protocolName = protocolName;
        for (Member member : members) {
            group.put(member);
        }
        group.leaderId =
                leaderId == null && !members.isEmpty() ? members.getFirst().id() : leaderId;
        group.state = members.isEmpty() ? new GroupState.Empty() : new GroupState.Stable();
        return group;
    }

    /** Creates the group that replaces a consumer group. Its members use the classic protocol already. */
    static ClassicGroup migrated(MigratingGroup migrating, long nowMs) {
        ClassicGroup group = new ClassicGroup(migrating.groupId(), nowMs);
        for (MigratingGroup.Member member : migrating.members()) {
            Member.JoinTerms terms = new Member.JoinTerms(
                    member.clientId(),
                    member.clientHost(),
                    member.rebalanceTimeoutMs(),
                    member.sessionTimeoutMs(),
                    member.protocols());
            group.add(new Member(member.id(), member.instanceId(), ConsumerProtocol.TYPE, terms));
        }
        group.generation = migrating.generation();
        group.protocolName = ProtocolVote.winner(group.members.values());
        group.state = new GroupState.Stable();
        return group;
    }

    // ---- the answers of every group

    @Override
    public String id() {
        return id;
    }

    @Override
    public String type() {
        return "classic";
    }

    @Override
    public String stateText() {
        return state.name().toString();
    }

    @Override
    public @Nullable String protocolType() {
        return protocolType;
    }

    @Override
    public boolean isEmpty() {
        return isIn(GroupStateName.EMPTY);
    }

    @Override
    public boolean isDead() {
        return isIn(GroupStateName.DEAD);
    }

    @Override
    public boolean isAbandoned() {
        return isEmpty() && pendingMembers.isEmpty();
    }

    @Override
    public ErrorCode checkCommit(Committer committer) {
        return CommitRules.check(this, committer);
    }

    /** Groups of other protocol types must be empty, because their subscriptions are unknown. */
    @Override
    public ErrorCode checkOffsetDeletion() {
        return isEmpty() || usesConsumerProtocol() ? ErrorCode.NONE : ErrorCode.NON_EMPTY_GROUP;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        Set<String> topics = Subscriptions.topicsOf(this);
        return topics == null ? usesConsumerProtocol() : topics.contains(topic);
    }

    @Override
    public OffsetRetention offsetRetention() {
        return CommitRules.retention(this);
    }

    @Override
    public List<CoordinatorRecord> tombstones() {
        return List.of(ClassicRecords.tombstone(id));
    }

    // ---- generation and protocol

    boolean usesConsumerProtocol() {
        return ConsumerProtocol.TYPE.equals(protocolType);
    }

    int generation() {
        return generation;
    }

    @Nullable
    String protocolName() {
        return protocolName;
    }

    @Nullable
    String leaderId() {
        return leaderId;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leaderId);
    }

    // ---- state

    GroupState state() {
        return state;
    }

    GroupStateName stateName() {
        return state.name();
    }

    boolean isIn(GroupStateName name) {
        return state.name() == name;
    }

    /** Returns the wall time at which the current state was entered, or -1 if the group's record did not contain it. */
    long stateSinceMs() {
        return stateSinceMs;
    }

    boolean canRebalance() {
        return state.name().mayBecome(GroupStateName.PREPARING_REBALANCE);
    }

    void become(GroupState next, long nowMs) {
        if (!state.name().mayBecome(next.name())) {
            throw new IllegalStateException(
                    "Group " + id + " is " + state.name() + " and cannot become " + next.name());
        }
        state = next;
        stateSinceMs = nowMs;
    }

    /** Replaces the data of the state PreparingRebalance without a state transition. */
    void update(PreparingRebalance sameState) {
        if (!isIn(GroupStateName.PREPARING_REBALANCE)) {
            throw new IllegalStateException("Group " + id + " is " + state.name() + "; expected PreparingRebalance");
        }
        state = sameState;
    }

    /** Begins the next generation. A group with members then waits for the assignment; one without becomes empty. */
    void beginNextGeneration(long nowMs) {
        generation++;
        pendingSyncs.clear();
        if (members.isEmpty()) {
            protocolName = null;
            become(new GroupState.Empty(), nowMs);
        } else {
            protocolName = ProtocolVote.winner(members.values());
            become(new GroupState.CompletingRebalance(), nowMs);
        }
    }

    // ---- members

    Collection<Member> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    int size() {
        return members.size();
    }

    boolean hasMembers() {
        return !members.isEmpty();
    }

    @Nullable
    Member member(String memberId) {
        return members.get(memberId);
    }

    /** Returns the id of the member that currently has this group instance id, or null. */
    @Nullable
    String staticMemberId(String instanceId) {
        return staticMemberIds.get(instanceId);
    }

    /** Adds a member. The first one determines the group's protocol type and becomes the leader. */
    void add(Member member) {
        if (members.isEmpty()) {
            protocolType = member.protocolType();
        }
        put(member);
        if (leaderId == null) {
            leaderId = member.id();
        }
        pendingMembers.remove(member.id());
    }

    private void put(Member member) {
        members.put(member.id(), member);
        String instanceId = member.instanceId();
        if (instanceId != null) {
            staticMemberIds.put(instanceId, member.id());
        }
    }

    /** Removes a member or a pending member. Its waiting requests must have been answered before. */
    void remove(String memberId) {
        Member member = members.remove(memberId);
        if (member != null) {
            String instanceId = member.instanceId();
            if (instanceId != null) {
                staticMemberIds.remove(instanceId, memberId);
            }
        }
        if (isLeader(memberId)) {
            leaderId = members.isEmpty() ? null : members.keySet().iterator().next();
        }
        pendingMembers.remove(memberId);
        pendingSyncs.remove(memberId);
    }

    /** Replaces a static member by itself with another id. It keeps the leadership if it has it. */
    void replaceStaticMember(Member old, Member renamed) {
        boolean leads = isLeader(old.id());
        members.remove(old.id());
        pendingSyncs.remove(old.id());
        put(renamed);
        if (leads) {
            leaderId = renamed.id();
        }
    }

    /**
     * Checks that the member is in the group and that its instance id, if given, still belongs to it.
     *
     * @return NONE, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID
     */
    ErrorCode checkMember(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            String current = staticMemberIds.get(instanceId);
            if (current == null) {
                return ErrorCode.UNKNOWN_MEMBER_ID;
            }
            if (!current.equals(memberId)) {
                return ErrorCode.FENCED_INSTANCE_ID;
            }
        }
        return members.containsKey(memberId) ? ErrorCode.NONE : ErrorCode.UNKNOWN_MEMBER_ID;
    }

    // ---- pending members, which have received an id but have not joined with it yet

    void addPending(String memberId) {
        pendingMembers.add(memberId);
    }

    boolean isPending(String memberId) {
        return pendingMembers.contains(memberId);
    }

    Set<String> pendingMembers() {
        return Collections.unmodifiableSet(pendingMembers);
    }

    // ---- joining

    int awaitingJoinCount() {
        return (int) members.values().stream().filter(Member::isAwaitingJoin).count();
    }

    boolean allMembersJoined() {
        return pendingMembers.isEmpty() && members.values().stream().allMatch(Member::isAwaitingJoin);
    }

    /** Returns the members that are removed if they have not joined in time. Static members are not. */
    List<Member> absentDynamicMembers() {
        return members.values().stream()
                .filter(member -> !member.isAwaitingJoin() && !member.isStatic())
                .toList();
    }

    /**
     * Ensures that the leader is a member that has joined this rebalance.
     *
     * @return false if no member has joined
     */
    boolean electJoinedLeader() {
        Member leader = leaderId == null ? null : members.get(leaderId);
        if (leader != null && leader.isAwaitingJoin()) {
            return true;
        }
        for (Member member : members.values()) {
            if (member.isAwaitingJoin()) {
                leaderId = member.id();
                return true;
            }
        }
        return false;
    }

    /** Returns the longest rebalance timeout of all members, in milliseconds. */
    int rebalanceTimeoutMs() {
        return members.values().stream()
                .mapToInt(Member::rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    // ---- syncing

    void awaitSyncOf(String memberId) {
        pendingSyncs.add(memberId);
    }

    void syncSeen(String memberId) {
        pendingSyncs.remove(memberId);
    }

    /** Returns the members that have not sent SyncGroup in this generation. */
    Set<String> pendingSyncs() {
        return Collections.unmodifiableSet(pendingSyncs);
    }

    @Override
    public String toString() {
        return "group " + id + " (" + state.name() + ", generation " + generation + ", members " + members.values()
                + ", pending " + pendingMembers + ")";
    }
}
