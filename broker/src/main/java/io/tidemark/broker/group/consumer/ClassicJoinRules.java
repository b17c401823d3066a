package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.MemberFence;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.group.shared.MemberProtocol;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.message.ConsumerProtocolSubscription;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.types.Uuid;
import java.util.Collection;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Handles JoinGroup requests to a consumer group. Members of the classic protocol get their assignment from the
 * coordinator too, so the response comes at once and names no leader.
 */
final class ClassicJoinRules {
    /** The first version in which a new member gets an id and has to join again with it (KIP-394). */
    private static final short MEMBER_ID_REQUIRED_VERSION = 4;

    private final ConsumerSettings settings;
    private final SubscribedTopics topics;
    private final GroupUpdates updates;
    private final PatternRules patterns;
    private final MemberTimeouts timeouts;
    private final Downgrades downgrades;
    private final RandomGenerator random;

    ClassicJoinRules(
            ConsumerSettings settings,
            SubscribedTopics topics,
            GroupUpdates updates,
            PatternRules patterns,
            MemberTimeouts timeouts,
            Downgrades downgrades,
            RandomGenerator random) {
        this.settings = settings;
        this.topics = topics;
        this.updates = updates;
        this.patterns = patterns;
        this.timeouts = timeouts;
        this.downgrades = downgrades;
        this.random = random;
    }

    JoinGroupResponse join(ConsumerGroup group, JoinGroupRequest request, Caller caller, ResultBuilder builder) {
        if (settings.migrationPolicy() == MigrationPolicy.DISABLED) {
            throw inconsistent("Group " + group.id() + " uses the consumer protocol, and its migration is disabled");
        }
        String instanceId = request.groupInstanceId();
        boolean isNew = request.memberId().isEmpty();
        String memberId = isNew ? Uuid.random(random).toString() : request.memberId();
        settings.checkSize(group, memberId, instanceId);
        MemberProfile.ClassicTerms terms = terms(request);
        checkProtocols(group.members().values(), request.protocolType(), terms.protocols());
        if (isNew && instanceId == null && caller.apiVersion() >= MEMBER_ID_REQUIRED_VERSION) {
            return new JoinGroupResponse().setMemberId(memberId).setErrorCode(ErrorCode.MEMBER_ID_REQUIRED.code());
        }
        ConsumerMember before = member(group, memberId, instanceId, isNew, builder);
        ConsumerProtocolSubscription subscription = subscription(terms);
        ConsumerMember changed = before.with(profile(before.profile(), request, subscription, terms, caller));
        ConsumerMember after = update(group, before, changed, subscription, caller, builder);
        return new JoinGroupResponse()
                .setMemberId(after.id())
                .setGenerationId(after.epoch())
                .setProtocolType(ConsumerProtocol.TYPE)
                .setProtocolName(terms.first().name());
    }

    private static Rejection inconsistent(String message) {
        return new Rejection(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, message);
    }

    private static MemberProfile.ClassicTerms terms(JoinGroupRequest request) {
        return new MemberProfile.ClassicTerms(
                request.sessionTimeoutMs(),
                request.protocols().stream()
                        .map(protocol -> new MemberProtocol(protocol.name(), protocol.metadata()))
                        .toList());
    }

    /** Checks that all members of the classic protocol still have an assignor in common. */
    private static void checkProtocols(
            Collection<ConsumerMember> members, String protocolType, List<MemberProtocol> protocols) {
        boolean isSupported = ConsumerProtocol.TYPE.equals(protocolType)
                && protocols.stream()
                        .anyMatch(protocol -> members.stream()
                                .map(member -> member.profile().classic())
                                .allMatch(classic -> classic == null || supports(classic, protocol.name())));
        if (!isSupported) {
            throw inconsistent("The group has no member protocol in common with " + protocols);
        }
    }

    private static boolean supports(MemberProfile.ClassicTerms classic, String protocolName) {
        return classic.protocols().stream().anyMatch(protocol -> protocol.name().equals(protocolName));
    }

    private static ConsumerMember member(
            ConsumerGroup group, String memberId, @Nullable String instanceId, boolean isNew, ResultBuilder builder) {
        if (instanceId == null) {
            return JoiningMembers.dynamic(group, memberId);
        }
        return isNew
                ? JoiningMembers.withInstanceId(group, memberId, instanceId, true, builder)
                : MemberFence.require(group.index(), memberId, instanceId);
    }

    private static ConsumerProtocolSubscription subscription(MemberProfile.ClassicTerms terms) {
        try {
            return ConsumerProtocol.subscription(terms.first().metadata());
        } catch (InvalidMessageException e) {
            throw inconsistent("The subscription of the member is malformed: " + e.getMessage());
        }
    }

    private static MemberProfile profile(
            MemberProfile before,
            JoinGroupRequest request,
            ConsumerProtocolSubscription subscription,
            MemberProfile.ClassicTerms terms,
            Caller caller) {
        String rack = subscription.rackId();
        return new MemberProfile(
                MemberProfile.orElse(request.groupInstanceId(), before.instanceId()),
                rack == null || rack.isEmpty() ? before.rackId() : rack,
                caller.clientId(),
                caller.clientHost(),
                request.rebalanceTimeoutMs() == -1 ? before.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                MemberProfile.Subscription.of(subscription.topics(), ""),
                before.assignor(),
                terms);
    }

    /** Writes what the member has changed, and brings it nearer to the target assignment. */
    private ConsumerMember update(
            ConsumerGroup group,
            ConsumerMember before,
            ConsumerMember changed,
            ConsumerProtocolSubscription subscription,
            Caller caller,
            ResultBuilder builder) {
        if (!changed.equals(before)) {
            builder.record(ConsumerRecords.profile(group.id(), changed));
        }
        boolean hasNewSubscription = !changed.profile()
                .subscription()
                .topics()
                .equals(before.profile().subscription().topics());
        hasNewSubscription |=
                patterns.update(group, before, changed, caller.connection(), builder) != PatternRules.Change.NONE;
        int groupEpoch = updates.updateEpoch(group, changed, hasNewSubscription, builder);
        Assignment owned = ClassicAssignments.owned(subscription, topics.image());
        boolean replacesLast = group.staticMember(changed.instanceId()) != null
                && group.members().values().stream().anyMatch(member -> !member.usesClassicProtocol())
                && downgrades.isPossible(group.rosterWith(changed).members().values());
        if (replacesLast) {
            return downgrade(group, changed, groupEpoch, hasNewSubscription, owned, builder);
        }
        GroupUpdates.Target target = updates.updateTarget(group, groupEpoch, changed, builder);
        ConsumerMember after = updates.reconcile(group, changed, target, hasNewSubscription, owned, builder);
        timeouts.renewSession(group, after, caller.connection(), builder.nowMs());
        timeouts.awaitSync(group, after, builder.nowMs());
        return after;
    }

    private ConsumerMember downgrade(
            ConsumerGroup group,
            ConsumerMember changed,
            int groupEpoch,
            boolean hasNewSubscription,
            Assignment owned,
            ResultBuilder builder) {
        boolean mustRebalance = group.target().epoch() < groupEpoch;
        ConsumerMember after = changed;
        if (!mustRebalance) {
            GroupUpdates.Target target = new GroupUpdates.Target(
                    group.target().epoch(), group.targetWith(changed).getOrDefault(changed.id(), Assignment.EMPTY));
            after = updates.reconcile(group, changed, target, hasNewSubscription, owned, builder);
        }
        downgrades.writeReplaced(group, after, mustRebalance, builder);
        return after;
    }
}
