package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorRecord;
import io.tidemark.broker.group.assignment.Assignment;
import io.tidemark.broker.group.assignment.MemberState;
import io.tidemark.broker.group.assignment.SubscribedTopics;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.group.shared.MigratingGroup;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.group.shared.ResultBuilder;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.message.ConsumerProtocolAssignment;
import io.tidemark.broker.protocol.message.ConsumerProtocolSubscription;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a classic group into a consumer group when the first member joins with the consumer protocol (KIP-848). */
final class Upgrades {
    private final ConsumerSettings settings;
    private final SubscribedTopics topics;
    private final MemberTimeouts timeouts;
    private final ConsumerReplay replay = new ConsumerReplay();

    Upgrades(ConsumerSettings settings, SubscribedTopics topics, MemberTimeouts timeouts) {
        this.settings = settings;
        this.topics = topics;
        this.timeouts = timeouts;
    }

    /** @throws Rejection if a classic group with this number of members cannot become a consumer group */
    void check(String groupId, @Nullable String protocolType, int size) {
        String obstacle = null;
        if (!settings.migrationPolicy().allowsUpgrade()) {
            obstacle = "group.consumer.migration.policy does not allow it";
        } else if (!ConsumerProtocol.TYPE.equals(protocolType)) {
            obstacle = "its members are not consumers";
        } else if (size > settings.maxSize()) {
            obstacle = "it has more members than group.consumer.max.size";
        }
        if (obstacle != null) {
            throw refused(groupId, obstacle);
        }
    }

    private static Rejection refused(String groupId, String obstacle) {
        return new Rejection(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Classic group " + groupId + " cannot take members of the consumer protocol: " + obstacle);
    }

    /** Writes the records of the consumer group, and returns the group as it will be after them. */
    ConsumerGroup write(MigratingGroup classic, ResultBuilder builder) {
        ConsumerGroup group = new ConsumerGroup(classic.groupId());
        List<ConsumerMember> members = new ArrayList<>();
        for (MigratingGroup.Member member : classic.members()) {
            members.add(member(classic, member));
        }
        List<CoordinatorRecord> records = new ArrayList<>();
        members.forEach(member -> records.add(ConsumerRecords.profile(group.id(), member)));
        records.forEach(record -> replay.apply(group, record));
        records.add(ConsumerRecords.epoch(
                group.id(), classic.generation(), topics.hashOf(group.roster().topics())));
        members.forEach(member -> records.add(ConsumerRecords.INSTANCE.targetOf(
                group.id(), member.id(), member.progress().assigned().assignment())));
        records.add(ConsumerRecords.INSTANCE.targetEpoch(group.id(), classic.generation(), 0));
        members.forEach(member -> records.add(ConsumerRecords.progress(group.id(), member)));
        records.forEach(record -> {
            replay.apply(group, record);
            builder.record(record);
        });
        members.forEach(member -> timeouts.renewSession(group, member, Connection.UNKNOWN, builder.nowMs()));
        return group;
    }

    private ConsumerMember member(MigratingGroup classic, MigratingGroup.Member member) {
        ConsumerProtocolSubscription subscription;
        Assignment assignment;
        try {
            subscription =
                    ConsumerProtocol.subscription(member.protocols().getFirst().metadata());
            assignment = member.assignment().length == 0
                    ? Assignment.EMPTY
                    : assignment(classic, ConsumerProtocol.assignment(member.assignment()));
        } catch (InvalidMessageException e) {
            throw refused(classic.groupId(), "a member has sent a subscription or an assignment that cannot be read");
        }
        String rack = subscription.rackId();
        MemberProfile profile = new MemberProfile(
                member.instanceId(),
                rack == null || rack.isEmpty() ? null : rack,
                member.clientId(),
                member.clientHost(),
                member.rebalanceTimeoutMs(),
                MemberProfile.Subscription.of(subscription.topics(), ""),
                null,
                new MemberProfile.ClassicTerms(member.sessionTimeoutMs(), member.protocols()));
        MemberProgress progress = new MemberProgress(
                classic.generation(),
                classic.generation(),
                MemberState.STABLE,
                OwnedPartitions.of(assignment, classic.generation()),
                OwnedPartitions.NONE);
        return new ConsumerMember(member.id(), profile, progress);
    }

    private Assignment assignment(MigratingGroup classic, ConsumerProtocolAssignment assignment) {
        byte[] userData = assignment.userData();
        if (userData != null && userData.length > 0) {
            throw refused(
                    classic.groupId(),
                    "its assignor keeps data of its own in the assignments; configure one of Kafka's assignors first");
        }
        return ClassicAssignments.read(assignment, topics.image());
    }
}
