package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.redis.RedisDumps.Value;
import io.tidemark.chaos.internal.stores.RedisDatabase.State;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Watches a database of Redis, which has no snapshots. It keeps a copy, in which it renews the keys that the application writes. */
final class RedisWatch implements OtherSessions.Watch {
    private static final int FEW_KEYS = 1_000;

    private final RedisDatabase store;
    private final Set<String> everChanged = new HashSet<>();
    private final Set<String> outdated = new HashSet<>();
    private boolean isAnyOutdated;
    private State copy;
    private Optional<String> version = Optional.of("");

    /** It is started, at the moment of this state. */
    RedisWatch(RedisDatabase store, State state) {
        this.store = store;
        this.copy = state;
    }

    /** @param mayWriteOthers true for a script, which can write keys that its command does not name */
    void onWrite(Collection<String> keys, boolean mayWriteOthers) {
        outdated.addAll(keys);
        isAnyOutdated |= mayWriteOthers;
    }

    @Override
    public void start() {
        version = Optional.empty();
        version = Optional.of(store.retrying("Reading", () -> {
            String now = store.redis.version();
            everChanged.addAll(outdated);
            everChanged.addAll(copy.since().keySet());
            outdated.addAll(isAnyOutdated ? everChanged : Set.of());
            Map<String, Value> found = store.redis.read(List.copyOf(outdated), copy.valuesOf(outdated));
            copy = copy.with(outdated, found::get, store.redis.timeMs());
            if (isAnyOutdated && isWorthAScan(store.redis.size())) {
                copy = store.read(new Budget());
            }
            return now;
        }));
        outdated.clear();
        isAnyOutdated = false;
    }

    /** With many keys, a scan after each script would take too long, so it needs a sign that the copy is wrong. */
    private boolean isWorthAScan(long size) {
        return size <= FEW_KEYS
                || size
                        != copy.keys()
                                .filter(key -> copy.valueAt(key, copy.timeMs()) != null)
                                .count();
    }

    @Override
    public List<RowChange> stop() {
        String atStart = version.orElse(null);
        version = Optional.empty();
        if (atStart == null
                || (!atStart.isEmpty() && atStart.equals(store.retrying("Reading", store.redis::version)))) {
            return List.of();
        }
        State before = copy;
        copy = store.read(new Budget());
        return store.changes(before, copy);
    }
}
