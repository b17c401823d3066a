package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.engine.effects.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One store and its states at the checkpoints. Thread-safe; a subclass is called under the lock of this object.
 *
 * @param <S> an immutable state
 */
public abstract class SavedStore<S> implements AutoCloseable {
    /** How often a reading or an undo is tried, each time on a new connection if the old one is broken. */
    static final int MOST_ATTEMPTS = 3;

    public final String name;
    /** All names under which it was added. */
    public final Set<String> names = ConcurrentHashMap.newKeySet();
    /** Why something cannot be read, by its name. */
    public final Map<String, String> unread = new ConcurrentHashMap<>();
    /** What it leaves out of its changes and why, each as a clause. */
    public final Set<String> reliedOn = ConcurrentHashMap.newKeySet();
    /** Those since the last restore. */
    public final SentMessages messages = new SentMessages();

    private final Map<Checkpoint, S> states = new WeakHashMap<>();
    private @Nullable S first;
    private volatile @Nullable StoreReplays<S> replays;
    private boolean isFinished;
    private volatile boolean isRescued;
    private volatile String conflict = "";

    SavedStore(String name) {
        this.name = name;
    }

    abstract S read(Budget budget);

    abstract List<RowChange> changes(S from, S to);

    abstract List<Place> places(S from, S to);

    /** @param ownRun what the test has changed, from each checkpoint to the next */
    abstract StoreReplays<S> replays(S end, List<RowChange> ownRun, SavedStores.Terms terms);

    /** Returns true if both are one real store under two names. */
    public boolean isSameAs(SavedStore<?> other) {
        return false;
    }

    @Override
    public abstract void close();

    public final boolean belongsTo(String service) {
        return names.stream().anyMatch(one -> one.equals(service) || one.startsWith(service + "."));
    }

    public final synchronized void open(Budget budget) {
        first = read(budget);
    }

    public final synchronized void save(Checkpoint checkpoint, Budget budget) {
        S state = read(budget);
        states.put(checkpoint, replays == null ? state : replays().asFound(state));
    }

    /** Changes the states at all checkpoints. */
    final synchronized void amend(UnaryOperator<S> change) {
        first = first == null ? null : change.apply(first);
        states.replaceAll((checkpoint, state) -> change.apply(state));
    }

    private S at(Checkpoint checkpoint) {
        return states.getOrDefault(checkpoint, Objects.requireNonNull(first));
    }

    public final synchronized List<Place> placesBetween(Checkpoint from, Checkpoint to) {
        return places(at(from), at(to));
    }

    public final synchronized void beginReplays(List<Checkpoint> ownRun, SavedStores.Terms terms) {
        List<RowChange> changes = new ArrayList<>();
        S state = at(ownRun.getFirst());
        for (Checkpoint next : ownRun) {
            changes.addAll(changes(state, at(next)));
            state = at(next);
        }
        replays = replays(state, changes, terms);
        isFinished = false;
    }

    final StoreReplays<S> replays() {
        return Objects.requireNonNull(replays, "The replays have not begun");
    }

    public final synchronized void restore(Checkpoint target) {
        requireUnfinished();
        messages.clear();
        replays().restore(at(target));
    }

    /** Runs a step under the lock, if the replays have begun. */
    public final synchronized void inReplays(Consumer<StoreReplays<S>> step) {
        if (replays != null) {
            step.accept(replays());
        }
    }

    /** Leaves the store as the test has left it. A further call does nothing. */
    public final synchronized void finish() {
        if (!isFinished) {
            isFinished = true;
            inReplays(StoreReplays::finish);
        }
    }

    /** Fails after {@link #finish} or {@link #rescue}. When the JVM exits, that runs beside the replays, which must not undo the test's rows again. */
    final synchronized void requireUnfinished() {
        if (isFinished || isRescued) {
            throw new CannotRestore("The replays have ended");
        }
    }

    /** See {@link StoreReplays#rescue}. No undo takes further rows away afterwards. */
    final Optional<RescueFile> rescue() {
        isRescued = true;
        return Optional.ofNullable(replays).flatMap(StoreReplays::rescue);
    }

    /** Takes the names of the rows in which the replays and somebody else have changed one value, and returns a sentence about them. */
    final Optional<String> onConflicts(List<String> rows) {
        conflict = rows.isEmpty()
                ? ""
                : "Somebody else and the replays have both changed " + String.join(", and ", rows) + " in " + name
                        + ". Their values stay, but may be based on those of a replay";
        return conflict();
    }

    public final Optional<String> conflict() {
        return Optional.of(conflict).filter(text -> !text.isEmpty());
    }

    /** Returns what tells whether the store has changed since this call. */
    public final synchronized BooleanSupplier hasChangedSinceNow() {
        S before = read(new Budget());
        return () -> {
            synchronized (this) {
                return !changes(before, read(new Budget())).isEmpty();
            }
        };
    }

    final CannotRestore otherWriter(String evidence) {
        return new CannotRestore(
                "Somebody else writes to " + name + ": " + evidence
                        + ". Run no other test or program on this store at the same time, and lead all connections of the application through the proxy");
    }

    final String differences(List<RowChange> sinceTheTest, Function<RowChange, String> keyOf) {
        return name + " is not as the test has left it: " + Leftovers.of(sinceTheTest, keyOf);
    }
}
