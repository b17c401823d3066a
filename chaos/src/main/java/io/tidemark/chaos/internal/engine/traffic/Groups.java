package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.chaos.internal.proxy.Exchange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;

/** The consumer groups of all instances, and their rebalances. Thread-safe. */
public final class Groups {
    /** Stands in {@link #rebalances} for a restart of silent instances, which causes those that follow. */
    public static final int RESTART = -1;

    private final Map<Integer, GroupActivity> instances = new ConcurrentHashMap<>();
    /** The groups that each instance was in, after any of its starts. */
    private final Map<Integer, Set<String>> joined = new ConcurrentHashMap<>();

    private final Set<String> committing = ConcurrentHashMap.newKeySet();
    private final Set<String> working = ConcurrentHashMap.newKeySet();
    /** The instance that has begun each rebalance of a working group. */
    private final List<Integer> rebalances = new CopyOnWriteArrayList<>();

    /** Begins to follow an instance that starts. */
    GroupActivity watch(int instance) {
        GroupActivity activity = new GroupActivity(this::isWorking);
        instances.put(instance, activity);
        return activity;
    }

    /** Until a group has committed progress, any may be the one that processes the input. */
    private boolean isWorking(String group) {
        return working.isEmpty() || working.contains(group);
    }

    /** @param isProgress true if the request commits new offsets, if it commits any */
    void on(GroupActivity instance, ApiKey api, Exchange exchange, boolean isProgress) {
        int number = exchange.gateway().instance();
        instance.on(api, exchange).ifPresent(group -> {
            joined.computeIfAbsent(number, first -> ConcurrentHashMap.newKeySet())
                    .add(group);
            instances.values().forEach(any -> any.unsettle(group));
            if (isWorking(group)) {
                rebalances.add(number);
            }
        });
        String group = exchange.request() instanceof OffsetCommitRequest commit
                ? commit.groupId()
                : exchange.request() instanceof TxnOffsetCommitRequest commit ? commit.groupId() : null;
        if (group != null) {
            committing.add(group);
            if (isProgress) {
                working.add(group);
            }
        }
    }

    /** Records that the fixture has removed the members of an instance from their groups. */
    public void onExpired(GroupActivity instance) {
        instance.groups().forEach(group -> instances.values().forEach(any -> any.unsettle(group)));
    }

    public void onRestart() {
        rebalances.add(RESTART);
    }

    /** Returns true if any client of the application has committed offsets for this group. */
    public boolean commitsFor(String group) {
        return committing.contains(group);
    }

    /** Returns the groups that have committed progress. */
    public Set<String> working() {
        return Set.copyOf(working);
    }

    /**
     * Returns true if no rebalance is under way or about to begin.
     *
     * @param isAway accepts the instances that will not join before they are restarted
     * @param isPatient true to accept that a consumer is not likely to become a stable member soon
     */
    public boolean areStable(IntPredicate isAway, boolean isPatient) {
        return joined.entrySet().stream()
                .filter(one -> !isAway.test(one.getKey())
                        && !Objects.requireNonNull(instances.get(one.getKey())).isAway())
                .allMatch(one -> one.getValue().stream()
                        .filter(this::isWorking)
                        .allMatch(group -> Objects.requireNonNull(instances.get(one.getKey()))
                                .isStableIn(group, isPatient)));
    }

    /** Returns the instance that has begun each rebalance so far. */
    public List<Integer> rebalances() {
        return List.copyOf(rebalances);
    }
}
