package io.tidemark.broker.api.share;

import io.tidemark.broker.api.ResponseAggregator;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.partition.EpochFence;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.replication.PartitionLookup;
import io.tidemark.broker.share.partition.SharePartition;
import io.tidemark.broker.share.session.ShareSession;
import io.tidemark.broker.share.session.ShareSessions;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The share partitions whose partitions this broker leads. Each is loaded when a member first fetches it. */
final class SharePartitions {
    private final ShareContext with;
    private final ShareSessions sessions;
    private final Map<ShareKey, LedSharePartition> led = new TreeMap<>();
    /** The group whose locks are about to be ended, or null. */
    private @Nullable String groupLosingLocks;

    private boolean isStopping;
    private boolean hasReleasedAll;

    SharePartitions(ShareContext with, ShareSessions sessions) {
        this.with = with;
        this.sessions = sessions;
    }

    /**
     * The result of looking up a share partition.
     *
     * @param partition the share partition, which may still be loading; null after an error
     * @param error NONE, or the error for the response
     */
    record Found(@Nullable LedSharePartition partition, ErrorCode error) {}

    /** Finds a share partition, and starts to load it if it is new or this broker has become the leader anew. */
    Found find(String groupId, ShareSession.Item item) {
        return find(groupId, item, true);
    }

    /** Finds a share partition that a fetch has used in this leader epoch. As in Kafka, any other is unknown, and is not loaded. */
    Found findFetched(String groupId, ShareSession.Item item) {
        return find(groupId, item, false);
    }

    private Found find(String groupId, ShareSession.Item item, boolean mayLoad) {
        if (hasReleasedAll) {
            return new Found(null, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        TopicImage topic = with.partitions().image().topics().topic(item.topicId());
        if (topic == null) {
            return new Found(null, ErrorCode.UNKNOWN_TOPIC_ID);
        }
        PartitionLookup lookup = with.partitions().find(new TopicPartition(topic.name(), item.partition()));
        HostedPartition hosted = lookup.partition();
        ErrorCode error = hosted == null ? lookup.error() : hosted.checkLeader(EpochFence.NO_LEADER_EPOCH);
        if (hosted == null || error != ErrorCode.NONE) {
            return new Found(null, error);
        }
        ShareKey key = new ShareKey(groupId, item.topicId(), item.partition());
        LedSharePartition known = led.get(key);
        if (known != null && known.failure() != ErrorCode.NONE) {
            return new Found(null, known.failure());
        }
        if (known == null || !known.isCurrent() || known.partition() != hosted) {
            if (!mayLoad) {
                return new Found(null, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            }
            if (known != null) {
                known.close();
            }
            known = new LedSharePartition(key, hosted, with);
            led.put(key, known);
            known.load();
        }
        return new Found(known, ErrorCode.NONE);
    }

    /** Drops the share partitions of a group that have failed, so that the next request loads them again. */
    void dropFailed(String groupId) {
        drop(each -> each.failure() != ErrorCode.NONE && each.key().groupId().equals(groupId));
    }

    /**
     * Releases the records that a member has acquired, because its session has ended. After the last session of a group,
     * its share partitions are dropped, so that the next member notices a state that an admin client has changed.
     */
    void onSessionEnded(ShareSession.Key member, Runnable done) {
        release(member, () -> {
            dropUnused(member.groupId());
            done.run();
        });
    }

    /** Drops the share partitions of a group without sessions, each as soon as its changes are stored. */
    private void dropUnused(String groupId) {
        if (sessions.hasSessionOf(groupId)) {
            return;
        }
        drop(each -> each.isIdle() && each.key().groupId().equals(groupId));
        for (LedSharePartition each : led.values()) {
            if (each.key().groupId().equals(groupId)) {
                each.onIdle(() -> dropUnused(groupId));
            }
        }
    }

    /** Completes the fetches of a closed connection, which would otherwise wait until their time is over. */
    void endWaiting(ShareSession session) {
        for (ShareSession.Item item : session.items()) {
            TopicImage topic = with.partitions().image().topics().topic(item.topicId());
            if (topic != null) {
                with.partitions().waiting().onEvent(new TopicPartition(topic.name(), item.partition()));
            }
        }
    }

    private void release(ShareSession.Key member, Runnable done) {
        List<LedSharePartition> ofGroup = led.values().stream()
                .filter(each -> each.key().groupId().equals(member.groupId()) && (isStopping || each.isCurrent()))
                .toList();
        ResponseAggregator<LedSharePartition> released = new ResponseAggregator<>(ofGroup.size(), all -> done.run());
        for (int i = 0; i < ofGroup.size(); i++) {
            int place = i;
            LedSharePartition each = ofGroup.get(i);
            each.release(member.memberId(), () -> released.put(place, each));
        }
    }

    /**
     * Returns the deliveries to a group from all partitions that this broker leads and has loaded.
     *
     * @param endLocks whether to end all locks afterwards, as if their time was over
     */
    List<ShareDeliveries> deliveries(String groupId, boolean endLocks) {
        if (endLocks) {
            endWaiting(groupId);
        }
        List<ShareDeliveries> found = new ArrayList<>();
        for (LedSharePartition each : List.copyOf(led.values())) {
            SharePartition loaded = each.isCurrent() && each.key().groupId().equals(groupId) ? each.deliveries() : null;
            // A partition of a deleted topic keeps its last state, and a new topic may have its name.
            if (loaded != null
                    && with.partitions().image().topics().topic(each.key().topicId()) != null) {
                found.add(new ShareDeliveries(
                        each.partition().topicPartition(), loaded.startOffset(), loaded.inFlight()));
                if (endLocks) {
                    each.releaseExpired(Long.MAX_VALUE);
                }
            }
        }
        return found;
    }

    /**
     * Completes the waiting fetches of a group. Members fetch ahead: the one that loses its locks would otherwise acquire
     * the same records again at once, without a poll of its application.
     */
    private void endWaiting(String groupId) {
        groupLosingLocks = groupId;
        for (LedSharePartition each : List.copyOf(led.values())) {
            if (each.key().groupId().equals(groupId)) {
                with.partitions().waiting().onEvent(each.partition().topicPartition());
            }
        }
        groupLosingLocks = null;
    }

    /** Returns whether the fetches of a group have to end now, with or without records. */
    boolean isLosingLocks(String groupId) {
        return groupId.equals(groupLosingLocks);
    }

    /** Drops the share partitions that this broker no longer leads, unless it is stopping. */
    void dropOutdated() {
        if (!isStopping) {
            drop(LedSharePartition::isOutdated);
        }
    }

    /** Keeps the share partitions that this broker hands over from now on, so that it can still release their records. */
    void beginStop() {
        isStopping = true;
    }

    /** Releases the records of all members, and serves no share partition any more. */
    void releaseAll(Runnable done) {
        hasReleasedAll = true;
        ResponseAggregator.<ShareSession.Key, ShareSession.Key>collect(
                sessions.members(),
                (member, released) -> release(member, () -> released.accept(member)),
                all -> done.run());
    }

    private void drop(Predicate<LedSharePartition> condition) {
        led.values().removeIf(each -> {
            boolean isDropped = condition.test(each);
            if (isDropped) {
                each.close();
            }
            return isDropped;
        });
    }

    void close() {
        led.values().forEach(LedSharePartition::close);
    }
}
