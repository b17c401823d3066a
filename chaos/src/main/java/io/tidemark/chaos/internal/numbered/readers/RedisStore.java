package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.proxy.redis.KeyPattern;
import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.redis.RedisReader;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import io.tidemark.chaos.internal.tables.TableScanner;
import io.tidemark.chaos.internal.time.SystemTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Reads the keys that have the pattern of a written key. If a command may write any key, it reads all of a small database. */
final class RedisStore implements Store {
    private static final Pattern COUNTS = Pattern.compile("(?i)h?(in|de)cr");

    /** If one command writes keys of more patterns, then their ids are of a form that is not recognized. */
    private static final int MOST_PATTERNS = 100;

    private static final int MOST_PASSES = 10;

    private final String service;
    private final RedisReader reader;
    private final Supplier<HeldTable> holders;
    private final Pace pace = new Pace();
    private final Map<String, RedisKeys> patterns = new TreeMap<>();
    private final Set<String> withNewIds = new HashSet<>();
    /** The patterns that have come after the first reading of all keys. */
    private final Set<String> appeared = new HashSet<>();

    private boolean watchesAll;
    private boolean hasWatchedAll;
    private int kindsAtRead;

    /** Why nothing is read; empty if something is. */
    private String unlisted = "the test has not been able to connect to Redis";

    RedisStore(Services.Redis redis, Supplier<HeldTable> holders) {
        this.holders = holders;
        this.service = redis.service();
        this.reader = new RedisReader(redis.address(), redis.login());
    }

    @Override
    public String service() {
        return service;
    }

    @Override
    public void read(List<Services.Sent> writes, long changes, boolean isFresh) throws IOException {
        if (writes.isEmpty() || (writes.size() == kindsAtRead && !pace.isDue(changes, isFresh))) {
            return;
        }
        long startNanos = SystemTime.nanos();
        Set<String> prefixes = new TreeSet<>();
        Set<String> named = name(writes, prefixes);
        boolean isSmall = reader.size() <= MOST_UNNAMED_ROWS;
        watchesAll = isSmall && writes.stream().anyMatch(sent -> isWide(sent.kind()));
        if (!watchesAll) {
            patterns.keySet().retainAll(named);
        }
        try {
            List<String> scanned = isSmall ? List.of("") : shortest(prefixes);
            // Each pass can be the first to miss an old row of another table.
            boolean isDone = false;
            for (int passes = 0; !isDone && passes < MOST_PASSES; passes++) {
                isDone = scan(scanned, named);
            }
        } catch (RedisReader.UnlistedException e) {
            unlisted = String.valueOf(e.getMessage());
        }

        hasWatchedAll |= watchesAll;
        kindsAtRead = writes.size();
        pace.onRead(changes, startNanos);
    }

    /** Returns the patterns of the written keys, and adds their prefixes. */
    private Set<String> name(List<Services.Sent> writes, Set<String> prefixes) {
        List<RedisCommand> commands = writes.stream()
                .flatMap(sent -> Stream.ofNullable(sent.kind().command()))
                .toList();
        commands.stream()
                .flatMap(command -> command.keys().stream())
                .filter(KeyPattern::hasNewId)
                .forEach(key -> withNewIds.add(key.name()));
        Set<String> named = new HashSet<>();
        for (RedisCommand command : commands) {
            for (KeyPattern key : command.keys()) {
                String pattern = key.nameAmong(withNewIds);
                RedisKeys keys = keysOf(pattern);
                named.add(pattern);
                prefixes.add(key.prefix());
                if (command.setsExpiry()) {
                    keys.onExpiry();
                }
            }
        }
        return named;
    }

    private RedisKeys keysOf(String pattern) {
        return patterns.computeIfAbsent(pattern, first -> new RedisKeys(pattern, holders));
    }

    /** Leaves out each prefix that begins with another, so that no key is read twice. Each costs the server a pass over all keys. */
    private static List<String> shortest(Set<String> sorted) {
        List<String> kept = new ArrayList<>();
        for (String prefix : sorted) {
            if (kept.isEmpty() || !prefix.startsWith(kept.getLast())) {
                kept.add(prefix);
            }
        }
        return kept.size() > MOST_PASSES ? List.of("") : kept;
    }

    private boolean scan(List<String> prefixes, Set<String> named) throws IOException, RedisReader.UnlistedException {
        Set<String> before = Set.copyOf(patterns.keySet());
        patterns.values().forEach(keys -> keys.fail(""));
        long room = WHOLE_BYTES
                - patterns.values().stream().mapToLong(RedisKeys::heldBytes).sum();
        RedisScan scan =
                new RedisScan(withNewIds, pattern -> watchesAll || named.contains(pattern), this::keysOf, room);
        for (String prefix : prefixes) {
            reader.scan(prefix, scan);
        }
        unlisted = scan.hasEnough() ? "reading Redis takes more than " + TableScanner.SCAN_SECONDS + " s" : "";
        boolean isDone = true;
        for (Map.Entry<String, RedisKeys> keys : patterns.entrySet()) {
            if (unlisted.isEmpty() && keys.getValue().gap().isEmpty()) {
                isDone &= scan.end(keys.getValue());
            }
            if (hasWatchedAll && !before.contains(keys.getKey())) {
                appeared.add(keys.getKey());
            }
        }
        return isDone;
    }

    private static boolean isWide(Services.Kind kind) {
        RedisCommand command = kind.command();
        return command == null ? kind.language() == Language.UNKNOWN : command.reach() == RedisCommand.Reach.ANY_KEY;
    }

    @Override
    public List<Place> places() {
        return unlisted.isEmpty()
                ? patterns.values().stream()
                        .flatMap(keys -> keys.places().stream())
                        .toList()
                : List.of();
    }

    @Override
    public List<String> names() {
        return List.of();
    }

    @Override
    public List<Write> describe(List<Services.Sent> writes) {
        Map<String, Set<String>> byCommand = new HashMap<>();
        writes.forEach(sent -> byCommand
                .computeIfAbsent(sent.kind().statement(), first -> new HashSet<>())
                .addAll(patternsOf(sent.kind())));
        return writes.stream()
                // EXEC and DISCARD only end a transaction.
                .filter(sent -> sent.kind().command() != null || isWide(sent.kind()))
                .map(sent -> describe(
                        sent,
                        byCommand
                                        .getOrDefault(sent.kind().statement(), Set.of())
                                        .size()
                                > MOST_PATTERNS))
                .toList();
    }

    private Set<String> patternsOf(Services.Kind kind) {
        return Stream.ofNullable(kind.command())
                .flatMap(command -> command.keys().stream())
                .map(key -> key.nameAmong(withNewIds))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Write describe(Services.Sent sent, boolean hasManyPatterns) {
        RedisCommand command = sent.kind().command();
        RedisCommand.Reach reach = command == null ? RedisCommand.Reach.ANY_KEY : command.reach();
        Set<Write.Fact> facts = Writes.factsOf(sent, reach == RedisCommand.Reach.NO_DATA);
        if (hasManyPatterns) {
            String why =
                    "its keys have more than " + MOST_PATTERNS + " patterns, so they are not the rows of one table";
            return new Write(Writes.nameOf(sent.kind()), service, Set.of(), Set.of(), why, facts);
        }
        Set<String> written = patternsOf(sent.kind());
        String name = command == null || written.isEmpty()
                ? Writes.nameOf(sent.kind())
                : command.name() + " " + String.join(" ", written);
        boolean isWide = reach == RedisCommand.Reach.ANY_KEY;
        if (isWide) {
            patterns.forEach((pattern, keys) -> {
                if (watchesAll && (keys.hasChanged() || appeared.contains(pattern))) {
                    written.add(pattern);
                }
            });
        }
        Set<String> places = new TreeSet<>();
        written.forEach(pattern -> places.addAll(keysOf(pattern).names()));
        String unread = (isWide ? patterns.keySet() : written)
                .stream()
                        .map(pattern -> keysOf(pattern).gap())
                        .filter(gap -> !gap.isEmpty())
                        .findFirst()
                        .orElse(unlisted);
        if (reach == RedisCommand.Reach.ELSEWHERE) {
            unread = "it writes to no key of its database";
        } else if (isWide && !watchesAll && unread.isEmpty() && !declaresKeys(sent.kind())) {
            unread = "it may write any key, and the database has more than " + MOST_UNNAMED_ROWS;
        }
        return new Write(
                name,
                service,
                places,
                Set.of(),
                reach == RedisCommand.Reach.NO_DATA ? "" : unread,
                facts,
                COUNTS.matcher(name).lookingAt() ? Set.of("value") : Set.of());
    }

    /** Redis demands that a script gets the names of all its keys as arguments. */
    private static boolean declaresKeys(Services.Kind kind) {
        RedisCommand command = kind.command();
        return command != null && !command.keys().isEmpty() && command.name().matches("EVAL|EVALSHA|FCALL");
    }

    @Override
    public void findNumbers(List<Services.Kind> requests, UsedNumbers numbers) throws IOException {
        for (Services.Kind request : requests) {
            for (KeyPattern key : Stream.ofNullable(request.command())
                    .flatMap(command -> command.keys().stream())
                    .toList()) {
                RedisKeys held = patterns.get(key.nameAmong(withNewIds));
                int most = held != null && held.hasOldRows() ? HeldTable.MOST_ROWS : UsedNumbers.MOST_QUERIED_ROWS;
                List<Object> source = List.of(this, key.prefix(), most);
                if ((held == null || held.hasOldRows()) && !numbers.isScanned(source)) {
                    scanNumbers(key.prefix(), most, numbers);
                    numbers.onScanned(source);
                }
            }
        }
    }

    private void scanNumbers(String prefix, int mostRows, UsedNumbers numbers) throws IOException {
        try {
            reader.scan(prefix, new RedisReader.Receiver() {
                private int rows;

                @Override
                public boolean wants(String key) {
                    return true;
                }

                @Override
                public void onRow(RedisReader.Key key, List<String> row) {
                    rows++;
                    row.forEach(numbers::add);
                }

                @Override
                public void onUnreadable(String key, String reason) {
                    numbers.add(key);
                }

                @Override
                public boolean hasEnough() {
                    return rows >= mostRows;
                }
            });
        } catch (RedisReader.UnlistedException e) {
            LoggerFactory.getLogger(RedisStore.class).debug("The ids in {} are unknown", service, e);
        }
    }

    @Override
    public void disconnect() {
        reader.close();
    }
}
