package io.tidemark.chaos.internal.engine.traffic;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells the requests with which an instance starts from those of its work. Thread-safe. */
public final class StartupRequests {
    private final Set<Integer> fetchingStages = ConcurrentHashMap.newKeySet();
    private volatile boolean hasInput;

    /** Who has sent a request, and when. */
    record Sender(int stage, boolean hasFetched, boolean isAfterFirstInput) {}

    /** Notes that the test may send input from now on. */
    public void onInput() {
        hasInput = true;
    }

    void onFetch(int stage) {
        fetchingStages.add(stage);
    }

    Sender senderOf(InstanceActivity instance) {
        return new Sender(instance.stage, instance.hasFetched(), hasInput);
    }

    /** Returns the sender of a request that belongs to no running instance. */
    Sender unknownSender() {
        return new Sender(-1, false, hasInput);
    }

    /** An application that never fetches gets its input in a way that no gateway sees. */
    boolean areAllStarting(Set<Sender> senders) {
        return senders.stream()
                .allMatch(
                        one -> !one.hasFetched() && (!one.isAfterFirstInput() || fetchingStages.contains(one.stage())));
    }
}
