package io.tidemark.internal.clients.calls;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A consumer: who polls it, what it has polled last, and what it has asked to commit. Its times are those of {@link System#nanoTime}. */
public final class ObservedConsumer extends ObservedClient {
    /** The sends for its inputs that have not ended. */
    final Set<Send> pending = ConcurrentHashMap.newKeySet();

    volatile boolean commitsInTransactions;

    private final String groupId;
    private final boolean commitsInPoll;
    private final Map<Object, Long> positions = new ConcurrentHashMap<>();
    private final Map<Object, Long> committed = new ConcurrentHashMap<>();
    private final Map<Object, Long> inTransaction = new ConcurrentHashMap<>();
    private volatile @Nullable Poller poller;
    private volatile @Nullable Input input;
    private volatile long polledNanos;
    private volatile long activeNanos;
    private volatile long advancedNanos = System.nanoTime();
    private volatile @Nullable Long commitCallNanos;
    private volatile boolean hasCommittedSincePoll;
    private volatile boolean isInPoll;
    private volatile boolean isOpen = true;

    private record Poller(Thread thread, Role role, boolean isThreadOfTest, long firstNanos) {}

    record Range(long firstOffset, long lastOffset) {}

    /** The records of one poll, by their partitions. Which of them has caused a send is not known. */
    public record Input(ObservedConsumer consumer, Map<Object, Range> ranges) {
        /** Returns true if the consumer has asked for a commit that covers all of them. */
        public boolean isCommitted() {
            return ranges.entrySet().stream()
                    .allMatch(range ->
                            consumer.committed.getOrDefault(range.getKey(), -1L) > range.getValue().lastOffset);
        }

        public boolean isOneRecord() {
            return ranges.size() == 1
                    && ranges.values().stream().allMatch(range -> range.firstOffset == range.lastOffset);
        }

        /** Returns true if the consumer has not come back for more. */
        public boolean isInWork() {
            return consumer.isOpen && consumer.input == this;
        }

        @Override
        public String toString() {
            return ranges.entrySet().stream()
                    .limit(1)
                    .map(range -> range.getKey() + " offset " + range.getValue().firstOffset)
                    .collect(Collectors.joining());
        }
    }

    ObservedConsumer(Map<String, ?> config, boolean isShared) {
        super(config);
        this.groupId = Objects.toString(config.get("group.id"), "");
        this.commitsInPoll = isShared || (!groupId.isEmpty() && Boolean.TRUE.equals(config.get("enable.auto.commit")));
    }

    /** @param caller is asked once for each thread */
    void onPoll(Supplier<Role> caller) {
        Poller before = poller;
        if (before == null || before.thread != Thread.currentThread()) {
            long firstNanos = before == null ? System.nanoTime() : before.firstNanos;
            poller = new Poller(Thread.currentThread(), caller.get(), Caller.isInThreadOfTest(), firstNanos);
        }
        if (commitsInPoll) {
            onCommitOfPositions();
        }
        input = null;
        hasCommittedSincePoll = false;
        isInPoll = true;
        polledNanos = onActivity();
    }

    void onPolled(Map<Object, Range> ranges) {
        isInPoll = false;
        onActivity();
        if (!ranges.isEmpty()) {
            ranges.forEach((partition, range) -> {
                onReading(partition, range.firstOffset);
                positions.put(partition, range.lastOffset + 1);
            });
            input = new Input(this, ranges);
            if (pollRole() != Role.TEST) {
                ObservedClients.onWorkOfApplication();
            }
        }
    }

    void onSeek(Object partition, long offset) {
        positions.computeIfPresent(partition, (_, _) -> offset);
        onReading(partition, offset);
    }

    /** Settles the failed sends whose input comes again. What was committed for it no longer counts. */
    private void onReading(Object partition, long offset) {
        committed.computeIfPresent(partition, (_, before) -> Math.min(before, offset));
        ObservedClients.settle(send -> send.onReading(this, partition, offset));
    }

    boolean isPeerOf(ObservedConsumer other) {
        return groupId.equals(other.groupId) && sharesClusterWith(other);
    }

    /** The offsets count only once their transaction is committed. */
    void onOffsetsInTransaction(Map<Object, Long> offsets) {
        inTransaction.putAll(offsets);
        onCommit(Map.of(), true);
    }

    void onTransactionEnded(boolean isCommitted) {
        if (isCommitted && !inTransaction.isEmpty()) {
            onCommit(inTransaction, true);
        }
        inTransaction.clear();
    }

    /** @param offsets null for its positions */
    void onCommitCall(@Nullable Map<Object, Long> offsets) {
        if (hasUncommittedInput()) {
            commitCallNanos = System.nanoTime();
        }
        onCommit(offsets == null ? positions : offsets, false);
    }

    private void onCommitOfPositions() {
        onCommit(positions, false);
    }

    private void onCommit(Map<Object, Long> offsets, boolean isInTransaction) {
        commitsInTransactions = isInTransaction;
        long nanos = onActivity();
        hasCommittedSincePoll = true;
        offsets.forEach((partition, next) -> {
            if (!next.equals(committed.put(partition, next))) {
                advancedNanos = nanos;
            }
        });
        pending.forEach(Send::noteEarlyCommit);
    }

    void onClose() {
        if (commitsInPoll) {
            onCommitOfPositions();
        }
        isOpen = false;
    }

    long onActivity() {
        long nanos = System.nanoTime();
        activeNanos = nanos;
        return nanos;
    }

    /** Returns the records that it is working on; null in a poll, and after one that has returned nothing. */
    public @Nullable Input input() {
        return input;
    }

    public boolean hasUncommittedInput() {
        return positions.entrySet().stream()
                .anyMatch(next -> committed.getOrDefault(next.getKey(), -1L) < next.getValue());
    }

    /**
     * Returns true if a commit of its input is still to reach a broker. Either the application has not called for it, or its request is on the way.
     *
     * @param arrivedNanos when its last commit has reached a broker
     */
    public boolean owesCommit(long arrivedNanos) {
        // A call is noted before its offsets, so this order of reading misses none.
        return hasUncommittedInput()
                || Optional.ofNullable(commitCallNanos)
                        .filter(nanos -> nanos - arrivedNanos > 0)
                        .isPresent();
    }

    /** Returns true if it has asked to commit other offsets than before since a moment. */
    public boolean hasAdvancedSince(long nanos) {
        return advancedNanos - nanos > 0;
    }

    public String groupId() {
        return groupId;
    }

    public boolean isOpen() {
        return isOpen;
    }

    /** Returns whose code polls it. That is unknown if a framework does. */
    public Role pollRole() {
        return poller().map(Poller::role).orElse(Role.UNKNOWN);
    }

    /** Returns true if it is polled only while the test calls its application. */
    public boolean isDrivenByTest() {
        return poller().filter(Poller::isThreadOfTest).isPresent();
    }

    /** Returns true if it was polled before the end of a period, and has not just held the same records since before its beginning. */
    public boolean wasAtWorkIn(long beginNanos, long endNanos) {
        return poller().filter(known -> known.firstNanos - endNanos < 0).isPresent()
                && (isInPoll || hasCommittedSincePoll || activeNanos - beginNanos > 0);
    }

    /** Returns when it has last shown work. A poll or a commit does not tell of its failure, and so may have lasted until now. */
    public long lastWorkNanos() {
        return isInPoll || hasCommittedSincePoll ? System.nanoTime() : activeNanos;
    }

    public boolean hasLivingThread() {
        return poller().filter(known -> known.thread.isAlive()).isPresent();
    }

    /** Returns true if a poll is under way. One that has thrown has not told of its end, so the stack decides. */
    public boolean isInPoll() {
        return isInPoll
                && poller().stream()
                        .flatMap(known -> Stream.of(known.thread.getStackTrace()))
                        .anyMatch(frame -> frame.getMethodName().equals("poll")
                                && frame.getClassName().startsWith("org.apache.kafka.clients.consumer."));
    }

    /** Returns when its last poll has begun. */
    public Optional<Long> polledNanos() {
        return poller().map(_ -> polledNanos);
    }

    private Optional<Poller> poller() {
        return Optional.ofNullable(poller);
    }
}
