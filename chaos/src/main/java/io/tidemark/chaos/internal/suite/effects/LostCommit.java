package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.audit.LogAccess;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.ObservedMessage;
import io.tidemark.requests.RequestObserver;
import io.tidemark.state.GroupState;
import io.tidemark.state.GroupState.Member;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets the commit of one record fail again and again. Closing it gives the group its offset back. */
final class LostCommit implements AutoCloseable {
    /** Enough for a heartbeat, a rebalance and an automatic commit at their default intervals. */
    private static final long STEP_MS = 20_000;

    private final Cluster cluster;
    private final String groupId;
    private final PartitionState partition;
    private final long offset;
    private final long committedOffset;
    private final RequestObserver commits;
    private volatile @Nullable Round round;

    private record Round(When start, AtomicBoolean isHeld, CompletableFuture<Boolean> release) {}

    LostCommit(Cluster cluster, String groupId, PartitionState partition, long offset) {
        this.cluster = cluster;
        this.groupId = groupId;
        this.partition = partition;
        this.offset = offset;
        this.committedOffset = group().committed().getOrDefault(partition.name(), offset + 1);
        this.commits = ClusterInternals.requests(cluster)
                .on(ApiKey.OFFSET_COMMIT)
                .group(groupId)
                .intercept(this::hold);
    }

    /** Returns true when a member has got the record again, and waits for the answer to its commit. */
    boolean deliverAgain() {
        Round next = new Round(ClusterAccount.now(cluster), new AtomicBoolean(), new CompletableFuture<>());
        return restartAt(offset, next) && await(next.isHeld()::get);
    }

    private void hold(ObservedMessage message) {
        Round current = round;
        if (current != null
                && message.body() instanceof OffsetCommitRequest commit
                && finishesTheRecord(commit)
                && isDeliveredSince(current.start(), message.clientId())) {
            current.isHeld().set(true);
            current.release().join();
        }
    }

    private boolean finishesTheRecord(OffsetCommitRequest commit) {
        return commit.topics().stream()
                .filter(topic -> topic.name().equals(partition.topic())
                        || topic.topicId().toString().equals(partition.topicId()))
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(each -> each.partitionIndex() == partition.partition() && each.committedOffset() > offset);
    }

    private boolean isDeliveredSince(When start, String clientId) {
        return ClusterAccount.of(cluster).deliveries().stream()
                .anyMatch(delivery -> start.isBefore(delivery.when())
                        && delivery.clientId().equals(clientId)
                        && delivery.partition().toString().equals(partition.name())
                        && delivery.covers(offset));
    }

    /** A held commit goes on only after its member was removed, so it fails. */
    private boolean restartAt(long wanted, @Nullable Round next) {
        Round before = round;
        round = next;
        try {
            return await(() -> tryToRestartAt(wanted));
        } finally {
            if (before != null) {
                before.release().complete(true);
            }
        }
    }

    private boolean tryToRestartAt(long wanted) {
        GroupState group = group();
        Member owner = ownerIn(group).orElse(null);
        if (!LogAccess.commit(cluster, group, owner, partition, wanted)) {
            return false;
        }
        if (owner != null) {
            cluster.groups().expireMember(groupId, owner.clientId());
        }
        // An automatic commit may have come in between.
        return group().committed().getOrDefault(partition.name(), -1L) == wanted;
    }

    private Optional<Member> ownerIn(GroupState group) {
        return group.members().stream()
                .filter(member -> member.assigned().contains(partition.name()))
                .findFirst();
    }

    private GroupState group() {
        return cluster.group(groupId).snapshot();
    }

    private boolean await(BooleanSupplier condition) {
        return Wait.upTo(STEP_MS, "group " + groupId)
                .every(Duration.ofMillis(50))
                .until(condition);
    }

    @Override
    public void close() {
        // The next test needs the offset also if this one has exceeded its time.
        boolean wasInterrupted = Thread.interrupted();
        try (var _ = commits) {
            Round last = round;
            boolean hadOwner = last != null && last.isHeld().get();
            if (!restartAt(committedOffset, null)
                    || (hadOwner
                            && !wasInterrupted
                            && !await(() -> ownerIn(group()).isPresent()))) {
                throw new ClusterException(
                        "Group [" + groupId + "] has not resumed " + partition.name() + " after a failed commit");
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
