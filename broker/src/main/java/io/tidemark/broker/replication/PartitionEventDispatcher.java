package io.tidemark.broker.replication;

import io.tidemark.broker.partition.LeaderPartition;
import io.tidemark.broker.purgatory.Purgatory;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects the events of replicas during a task of the loop, and delivers them in a later task: to the watch, to the
 * listeners of the topics, and to waiting requests. Events that this causes are delivered in the task after that.
 */
final class PartitionEventDispatcher {
    private final Loop loop;
    private final Map<TopicPartition, HostedPartition> partitions;
    private final Purgatory<TopicPartition> waiting;
    private final Map<String, List<PartitionListener>> listeners = new HashMap<>();

    /** The partitions that have changed, and whether the watch has their newest state already. */
    private final Map<TopicPartition, Boolean> changed = new LinkedHashMap<>();

    private final List<Runnable> notices = new ArrayList<>();
    private final Set<TopicPartition> unannounced = new LinkedHashSet<>();
    private ReplicaWatch watch = ReplicaWatch.NONE;
    private boolean isScheduled;
    private boolean isClosed;

    /** @param partitions a live view of the replicas on this broker */
    PartitionEventDispatcher(Loop loop, Map<TopicPartition, HostedPartition> partitions) {
        this.loop = loop;
        this.partitions = partitions;
        this.waiting = new Purgatory<>(loop);
    }

    void watchedBy(ReplicaWatch newWatch) {
        watch = newWatch;
    }

    /** Returns the requests that wait for a change of a partition. */
    Purgatory<TopicPartition> waiting() {
        return waiting;
    }

    /** Adds a listener for the partitions of a topic, and reports those that this broker already leads. */
    void listen(String topic, PartitionListener listener) {
        listeners.computeIfAbsent(topic, name -> new ArrayList<>()).add(listener);
        for (HostedPartition partition : partitions.values()) {
            if (partition.id().topic().equals(topic) && partition.isLeader()) {
                int leaderEpoch = partition.leaderEpoch();
                notice(() -> listener.onLeader(partition, leaderEpoch));
            }
        }
    }

    void changed(HostedPartition partition) {
        boolean isCommitted = partitions.containsKey(partition.topicPartition())
                && partition.isLeader()
                && partition.highWatermark() == partition.logEndOffset();
        LeaderPartition leader = partition.leader();
        if (isCommitted || (leader != null && leader.epochStartOffset() == partition.logEndOffset())) {
            // A leader without followers answers its producer in this task, and may be killed before the next one.
            // The watch also gets the log with which a leader begins, before an append hides what that lacks.
            show(partition.topicPartition());
        }
        changed.put(partition.topicPartition(), isCommitted);
        schedule();
    }

    void removed(HostedPartition partition) {
        if (partition.isLeader()) {
            watch.onRemoval(partition.id());
        }
    }

    /**
     * Lets the followers wait for a new high watermark until the next turn of the loop. A producer that is acknowledged
     * now has often sent its next request already. The followers then get both in one response.
     */
    void highWatermarkAdvanced(HostedPartition leader) {
        if (leader.registration().replicas().size() > 1) {
            unannounced.add(leader.topicPartition());
            schedule();
        }
    }

    /** Returns whether a new high watermark alone ends the wait of a follower's fetch now. */
    boolean announcesHighWatermark(TopicPartition partition) {
        return !unannounced.contains(partition);
    }

    /** Queues an event for all listeners of the partition's topic. */
    void tell(HostedPartition partition, Consumer<PartitionListener> event) {
        for (PartitionListener listener : listeners.getOrDefault(partition.id().topic(), List.of())) {
            notice(() -> event.accept(listener));
        }
    }

    /** Tells the listeners nothing more: the logs that they would read are closed before the loop ends. */
    void close() {
        isClosed = true;
    }

    private void notice(Runnable notice) {
        notices.add(notice);
        schedule();
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            loop.execute(this::tellAll);
        }
    }

    private void tellAll() {
        isScheduled = false;
        List<Runnable> told = new ArrayList<>(notices);
        notices.clear();
        List<TopicPartition> woken = new ArrayList<>(changed.keySet());
        changed.forEach((id, isShown) -> {
            if (!isShown) {
                show(id);
            }
        });
        changed.clear();
        if (!isClosed) {
            told.forEach(Runnable::run);
        }
        waiting.onEvents(woken);
        if (!unannounced.isEmpty()) {
            List<TopicPartition> leaders = List.copyOf(unannounced);
            // Unlike a task, a timer runs after the loop has read its sockets once more.
            loop.schedule(0, () -> announce(leaders));
        }
    }

    private void announce(List<TopicPartition> leaders) {
        leaders.forEach(unannounced::remove);
        waiting.onEvents(leaders);
    }

    private void show(TopicPartition id) {
        HostedPartition partition = partitions.get(id);
        if (partition != null) {
            watch.onChanged(
                    partition.id(),
                    partition.leaderEpoch(),
                    partition.isLeader(),
                    partition.logEndOffset(),
                    partition.highWatermark(),
                    partition.lastStableOffset());
        }
    }
}
