package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.redis.KeyPattern;
import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.redis.RedisDumps.Value;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import io.tidemark.chaos.internal.proxy.service.Witness;
import io.tidemark.chaos.internal.stores.RedisDatabase.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a database of Redis through the replays. A key is brought to the target when a command of a replay first names it, so it then
 * has the time to live that it had before the input. All methods hold the lock of the store.
 */
final class RedisReplays implements StoreReplays<State> {
    private static final Pattern READS_ANY_KEY = Pattern.compile("KEYS|SCAN|DBSIZE|RANDOMKEY|\\w+_RO");

    /** A key keeps its moment of expiry until the replays have used up a tenth of its time. */
    private static final int PARTS_OF_A_LIFE = 10;

    private final RedisDatabase store;
    private final State end;
    private final Set<String> keysOfTest;
    private final Set<String> waived;
    private final Consumer<String> console;
    private final RedisWatch watch;
    private final OtherSessions others;
    /** The keys that were brought to the target for the open replay. */
    private final Set<String> prepared = new HashSet<>();
    /** The keys that the commands of the open replay have named for a change. */
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    /** The keys of the test that an undo has ever changed or deleted. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    /** The last change that an undo has made to each key, since the end of the test. */
    private final Map<String, RowChange> undone = new HashMap<>();

    private final NamedFields fields = new NamedFields();

    private State target;
    /** Each key as the test or its last undo has left it. */
    private State left;

    private boolean isFinishing;
    private boolean isAllPrepared;
    private boolean mayHaveWrittenAny;
    private boolean hasApplicationEnded;

    RedisReplays(RedisDatabase store, State end, List<RowChange> ownRun, SavedStores.Terms terms) {
        this.store = store;
        this.end = end;
        this.keysOfTest = ownRun.stream().map(RowChange::id).collect(Collectors.toSet());
        this.waived = terms.waived();
        this.console = terms.console();
        this.watch = new RedisWatch(store, end);
        this.others = new OtherSessions(watch);
        this.target = end;
        this.left = end;
    }

    @Override
    public void restore(State next) {
        target = next;
        others.duringReading(() -> {
            State now = store.read(new Budget());
            List<RowChange> changes = changesUntil(now);
            requireNoOtherWriter(changes);
            bring(changes.stream().filter(change -> !isForeign(change)).map(RowChange::id), now, target);
        });
        prepared.clear();
        isAllPrepared = false;
        if (hasApplicationEnded) {
            written.clear();
            fields.clear();
            mayHaveWrittenAny = false;
            hasApplicationEnded = false;
        }
    }

    @Override
    public State asFound(State state) {
        List<String> changed = store.changes(left, state).stream()
                .filter(change -> !isForeign(change))
                .map(RowChange::id)
                .toList();
        return target.with(changed, key -> state.valueAt(key, state.timeMs()), target.timeMs());
    }

    @Override
    public LongConsumer before(Witness.Request request) {
        RedisCommand command = request.content().redis();
        if (command != null
                && (command.name().equals("FLUSHALL")
                        || (command.reach() == RedisCommand.Reach.ELSEWHERE
                                && !command.name().endsWith("PUBLISH")))) {
            throw new CannotRestore(
                    "its application sends " + command.name() + " to " + store.name
                            + ", which writes to a database that is not saved. The command was held back. Let it stay within one database");
        }
        if (command != null) {
            store.messages.onCommand(command.name(), request.arguments());
        }
        boolean isOpaque = command == null
                ? request.content().language() != Language.REDIS
                : command.reach() == RedisCommand.Reach.ANY_KEY;
        synchronized (store) {
            store.requireUnfinished();
            if (isOpaque
                    || (command != null && READS_ANY_KEY.matcher(command.name()).matches())) {
                prepareAll();
            } else if (command != null) {
                prepare(request.arguments().stream());
            }
            if (!request.content().isChange()) {
                return rows -> {};
            }
            // An EXEC does the work of earlier commands.
            List<String> keys = command == null
                    ? List.copyOf(written)
                    : RedisCommand.writtenKeys(command.name(), request.arguments());
            if (!written.containsAll(keys) || (isOpaque && !mayHaveWrittenAny)) {
                rehearse(keys.isEmpty() ? List.copyOf(keysOfTest) : keys);
            }
            Runnable onResponse = others.onWrite();
            written.addAll(keys);
            try {
                // This write could overwrite what somebody else has just written.
                requireNoOtherWriter(List.of());
            } catch (CannotRestore e) {
                onResponse.run();
                throw e;
            }
            if (command != null) {
                fields.onWrite(command.name(), keys, request.arguments());
            }
            mayHaveWrittenAny |= isOpaque;
            watch.onWrite(keys, command == null ? mayHaveWrittenAny : isOpaque);
            return rows -> store.inReplays(replays -> onResponse.run());
        }
    }

    private void prepareAll() {
        if (!isAllPrepared) {
            prepare(Stream.concat(target.keys(), left.since().keySet().stream()));
            isAllPrepared = true;
        }
    }

    private void prepare(Stream<String> candidates) {
        List<String> keys = candidates
                .filter(key -> !isAllPrepared
                        && !prepared.contains(key)
                        && (expires(target.valueOf(key)) || !Objects.equals(left.valueOf(key), target.valueOf(key))))
                .toList();
        if (!keys.isEmpty()) {
            others.during(() -> bring(keys.stream(), left, target));
            prepared.addAll(keys);
        }
    }

    private static boolean expires(@Nullable Value value) {
        return value != null && value.expiryMs() > 0;
    }

    private void rehearse(List<String> keys) {
        store.retrying("Rehearsing the undo of", () -> {
            store.redis.rehearse(keys);
            return keys;
        });
    }

    /** Writes keys in one transaction. One that is neither as expected nor at its goal has another writer, and stays. */
    private void bring(Stream<String> candidates, State expected, State goal) {
        List<String> keys = candidates.distinct().toList();
        long nowMs = store.retrying("Reading", store.redis::timeMs);
        State wanted = expected.with(keys, key -> withTimeLeft(goal, key, nowMs), nowMs);
        Set<String> foreign = new HashSet<>();
        watch.onWrite(keys, false);
        store.retrying("Restoring", () -> {
            Map<String, Value> found = store.redis.read(keys, expected.valuesOf(keys));
            State now = expected.with(keys, found::get, store.redis.timeMs());
            Set<String> differing = store.changes(now, wanted).stream()
                    .map(RowChange::id)
                    .collect(Collectors.toCollection(HashSet::new));
            List<RowChange> unexpected = store.changes(expected, now).stream()
                    .filter(change -> differing.contains(change.id()))
                    .toList();
            others.noteCertain(unexpected);
            unexpected.forEach(change -> foreign.add(change.id()));
            differing.removeAll(foreign);
            store.redis.rehearse(List.copyOf(differing));
            differing.stream()
                    .filter(key -> keysOfTest.contains(key) && end.valueOf(key) != null)
                    .forEach(taken::add);
            if (!isFinishing) {
                store.requireUnfinished();
            }
            if (!store.redis.replace(List.copyOf(differing), found, wanted.valuesOf(differing))) {
                throw new IOException("somebody else changes its keys");
            }
            return differing;
        });
        left = left.with(keys.stream().filter(key -> !foreign.contains(key)).toList(), wanted::valueOf, nowMs);
        store.changes(end, end.with(keys, left::valueOf, end.timeMs()))
                .forEach(change -> undone.put(change.id(), change));
    }

    private static @Nullable Value withTimeLeft(State state, String key, long nowMs) {
        Value value = state.valueAt(key, state.timeMs());
        long passedMs = nowMs - state.timeMs();
        return value == null
                        || value.expiryMs() == 0
                        || passedMs < (value.expiryMs() - state.timeMs()) / PARTS_OF_A_LIFE
                ? value
                : new Value(value.dump(), value.expiryMs() + passedMs, value.type(), value.rows());
    }

    @Override
    public void onUnreadResponse() {
        store.inReplays(replays -> {
            watch.onWrite(List.of(), true);
            others.watchFromNow();
        });
    }

    @Override
    public void trustUnseenWrites() {
        others.suspend();
        mayHaveWrittenAny = true;
        watch.onWrite(List.of(), true);
    }

    @Override
    public void onApplicationEnded() {
        others.onApplicationEnded();
        hasApplicationEnded = true;
    }

    private boolean isForeign(RowChange change) {
        return others.hasWritten(change) || !(mayHaveWrittenAny || written.contains(change.id()));
    }

    @Override
    public void requireNoOtherWriter() {
        others.duringReading(() -> requireNoOtherWriter(changesUntil(store.read(new Budget()))));
    }

    /** Returns the changes since the last undo, and notes those among them that are somebody else's. */
    private List<RowChange> changesUntil(State now) {
        others.catchUp();
        List<RowChange> changes = store.changes(left, now);
        if (!mayHaveWrittenAny) {
            changes.forEach(change -> others.noteCertain(
                    written.contains(change.id())
                            ? fields.beyond(change).stream().toList()
                            : List.of(change)));
        }
        return changes;
    }

    private void requireNoOtherWriter(List<RowChange> changes) {
        Stream.concat(changes.stream().filter(this::isForeign), ofOthers())
                .filter(change -> !isWaived(change))
                .findFirst()
                .ifPresent(change -> {
                    throw store.otherWriter(
                            "a key " + change.table() + " has changed without a command of the application");
                });
    }

    /** Returns a change without values for each key that somebody else has ever written, also if it is as before now. */
    private Stream<RowChange> ofOthers() {
        return others.addresses().stream()
                .map(address -> new RowChange(address.get(0), address.get(1), Map.of(), Map.of()));
    }

    private boolean isWaived(RowChange change) {
        return !written.contains(change.id())
                && (waived.contains(change.table())
                        || waived.contains(KeyPattern.of(change.id()).name()));
    }

    @Override
    public void finish() {
        isFinishing = true;
        List<String> sentences = new ArrayList<>();
        State last;
        try {
            others.duringReading(() -> undoAtLast(sentences));
            last = store.read(new Budget());
        } catch (CannotRestore e) {
            sentences.add(0, e.getMessage());
            rescue().map(RescueFile::sentence).ifPresent(sentences::add);
            throw new CannotRestore(String.join(". ", sentences));
        }
        List<String> differing = Stream.concat(
                        store.changes(left, last).stream().map(RowChange::id),
                        Stream.concat(
                                ofOthers().map(RowChange::id), taken.stream().filter(key -> left.valueOf(key) == null)))
                .toList();
        List<RowChange> differences = store.changes(end, end.with(differing, last::valueOf, end.timeMs())).stream()
                .filter(change -> !isWaived(change))
                .toList();
        if (differences.isEmpty()) {
            sentences.forEach(console);
            return;
        }
        sentences.add(0, store.differences(differences, change -> ""));
        rescue(differences.stream()
                        .filter(change -> others.rowOf(change)
                                .filter(other ->
                                        other.explains(change, Optional.ofNullable(undone.get(change.id())), Set.of()))
                                .isEmpty())
                        .map(RowChange::id)
                        .filter(key -> mayHaveWrittenAny || written.contains(key) || taken.contains(key)))
                .map(RescueFile::sentence)
                .ifPresent(sentences::add);
        throw new CannotRestore(String.join(". ", sentences));
    }

    private void undoAtLast(List<String> sentences) {
        State now = store.read(new Budget());
        List<RowChange> changes = changesUntil(now);
        boolean isShared =
                Stream.concat(changes.stream(), ofOthers()).anyMatch(change -> isForeign(change) && !isWaived(change));
        Set<String> kept = Stream.concat(changes.stream(), ofOthers())
                .filter(change -> isForeign(change)
                        || (isShared && !written.contains(change.id()) && !keysOfTest.contains(change.id())))
                .map(RowChange::id)
                .collect(Collectors.toSet());
        List<String> conflicts = new ArrayList<>();
        List<RowChange> ofBoth = store.changes(end, end.with(kept, now::valueOf, end.timeMs())).stream()
                .filter(change -> undone.containsKey(change.id()) || written.contains(change.id()) || mayHaveWrittenAny)
                .toList();
        for (RowChange change : ofBoth) {
            if (others.rowOf(change)
                    .filter(other ->
                            other.conflictsWithReplays(change.before(), Optional.ofNullable(undone.get(change.id()))))
                    .isPresent()) {
                conflicts.add("the key " + RedisDatabase.text(change.id()));
            }
        }
        store.onConflicts(conflicts).ifPresent(sentences::add);
        // Where somebody else writes, a key that only has aged may be theirs, such as a lock.
        Stream<String> due = left.keys()
                .filter(key -> !Objects.equals(left.valueOf(key), end.valueOf(key))
                        || (expires(end.valueOf(key)) && (!isShared || keysOfTest.contains(key))));
        bring(Stream.concat(changes.stream().map(RowChange::id), due).filter(key -> !kept.contains(key)), now, end);
        ofBoth.stream()
                .filter(change -> undone.containsKey(change.id()))
                .forEach(change -> others.rowOf(change).ifPresent(other -> merge(change.id(), now, other)));
    }

    /** Gives a key the test's fields back, except those of somebody else. It stays as it is if they have changed it again. */
    private void merge(String key, State now, OtherRow other) {
        Value found = now.valueOf(key);
        List<List<String>> commands =
                found == null ? List.of() : RedisCells.merging(key, end.valueOf(key), found, other);
        if (!commands.isEmpty()) {
            watch.onWrite(List.of(key), false);
            store.retrying(
                    "Restoring", () -> store.redis.runIfUnchanged(List.of(key), now.valuesOf(List.of(key)), commands));
        }
    }

    @Override
    public Optional<RescueFile> rescue() {
        return rescue(Stream.concat(taken.stream(), written.stream()));
    }

    /** Writes the values that keys have at the end of the test to a file, as input for {@code redis-cli}. */
    private Optional<RescueFile> rescue(Stream<String> keys) {
        List<String> commands = new ArrayList<>();
        end.valuesOf(keys.toList())
                .forEach((key, value) -> commands.add("RESTORE " + quoted(key) + " "
                        + (value.expiryMs() == 0 ? 0 : Math.max(1, value.expiryMs() - end.timeMs())) + " "
                        + quoted(value.dump()) + " REPLACE"));
        if (!commands.isEmpty()) {
            commands.add(0, "SELECT " + store.database);
        }
        return RescueFile.write("The test's keys that are not back in " + store.name, ".redis", commands);
    }

    /** @param bytes one character for each byte */
    private static String quoted(String bytes) {
        return bytes.chars()
                .mapToObj(one -> one > ' ' && one <= '~' && one != '"' && one != '\\'
                        ? Character.toString(one)
                        : "\\x" + HexFormat.of().toHexDigits((byte) one))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
