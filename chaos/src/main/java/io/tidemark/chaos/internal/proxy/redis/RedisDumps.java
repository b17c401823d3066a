package io.tidemark.chaos.internal.proxy.redis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys of one database of a Redis server exactly, and writes them back. Names and values have one character for each byte.
 * The messages of its exceptions quote no value. After an exception, it must be closed; the next call connects again.
 */
public final class RedisDumps implements AutoCloseable {
    private static final int PAGE = 1_000;
    private static final Pattern OWN_PORT = Pattern.compile(" addr=\\S+:(\\d+) .* idle=0 .* cmd=client\\b");

    /** Before Redis 7, the time of an expiry is known only from the time that is left. */
    private static final int SAME_EXPIRY_MS = 1_000;

    private final RedisConnection redis;
    private @Nullable Boolean knowsExpireTime;

    /**
     * The content of a key.
     *
     * @param dump can differ for equal content
     * @param expiryMs since 1970; 0 if it does not expire
     * @param rows a field and a value each, as {@link RedisReader} has them; sorted unless their order counts
     */
    public record Value(String dump, long expiryMs, String type, List<List<String>> rows) {
        public boolean hasContentOf(Value other) {
            return expiryMs == other.expiryMs && type.equals(other.type) && rows.equals(other.rows);
        }
    }

    public RedisDumps(InetSocketAddress server, RedisLogin login) {
        this.redis = new RedisConnection(server, login);
    }

    public long size() throws IOException {
        return call("DBSIZE").number();
    }

    /** Returns the time of the server, which decides when a key expires. */
    public long timeMs() throws IOException {
        Reply time = call("TIME");
        return time.element(0).number() * 1_000 + time.element(1).number() / 1_000;
    }

    /**
     * Returns a text that is another one after any write to the server, and begins with a word that no other server has. It is empty
     * if the server does not tell.
     */
    public String version() throws IOException {
        if (!(redis.call("INFO") instanceof Reply.Text info)) {
            return "";
        }
        List<String> lines = info.value()
                .lines()
                .filter(
                        line -> line.matches(
                                "(run_id|rdb_changes_since_last_save|rdb_last_save_time|rdb_saves|expired_keys|evicted_keys|db\\d+):.*"))
                .map(line -> line.replaceFirst(",avg_ttl.*", ""))
                .toList();
        return lines.stream().anyMatch(line -> line.startsWith("rdb_changes")) ? String.join(" ", lines) : "";
    }

    /** Returns the port from which the server sees this connection, if it tells. */
    public OptionalInt clientPort() throws IOException {
        Reply own = redis.call("CLIENT", "INFO");
        // Before Redis 6.2 there is only the list of all clients, with the last command of each.
        Reply clients = own instanceof Reply.Text ? own : redis.call("CLIENT", "LIST");
        Matcher port = OWN_PORT.matcher(clients instanceof Reply.Text text ? text.value() : "");
        return port.find() ? OptionalInt.of(Integer.parseInt(port.group(1))) : OptionalInt.empty();
    }

    /** Passes on all keys, some perhaps twice. A value that is as it is known is not read again. */
    public void scan(Map<String, Value> known, BiConsumer<String, Value> receiver) throws IOException {
        String cursor = "0";
        do {
            Reply page = call("SCAN", cursor, "COUNT", "" + PAGE);
            cursor = page.element(0).text();
            List<String> keys = new ArrayList<>();
            for (Reply key : page.element(1).elements()) {
                keys.add(key.text());
            }
            read(keys, known).forEach(receiver);
        } while (!cursor.equals("0"));
    }

    /** Returns those of the keys that exist. */
    public Map<String, Value> read(List<String> keys, Map<String, Value> known) throws IOException {
        if (knowsExpireTime == null) {
            knowsExpireTime = !(redis.call("PEXPIRETIME", "tidemark") instanceof Reply.Refusal);
        }
        boolean hasExpireTime = knowsExpireTime;
        List<Reply> dumps = callEach(keys, key -> List.of("DUMP", key));
        long nowMs = hasExpireTime ? 0 : timeMs();
        List<Reply> expiries = callEach(keys, key -> List.of(hasExpireTime ? "PEXPIRETIME" : "PTTL", key));
        Map<String, Value> values = new HashMap<>();
        List<String> changed = new ArrayList<>();
        for (int index = 0; index < keys.size(); index++) {
            long expiry = expiries.get(index).number();
            if (dumps.get(index) instanceof Reply.Text dump && expiry != -2) {
                Value old = known.get(keys.get(index));
                long expiryMs = expiry < 0 ? 0 : nowMs + expiry;
                if (old != null && !hasExpireTime && Math.abs(old.expiryMs() - expiryMs) < SAME_EXPIRY_MS) {
                    expiryMs = old.expiryMs();
                }
                if (old != null && old.expiryMs() == expiryMs && old.dump().equals(dump.value())) {
                    values.put(keys.get(index), old);
                } else {
                    values.put(keys.get(index), new Value(dump.value(), expiryMs, "", List.of()));
                    changed.add(keys.get(index));
                }
            }
        }
        addContent(changed, values);
        return values;
    }

    private void addContent(List<String> keys, Map<String, Value> values) throws IOException {
        Map<String, String> types = new HashMap<>();
        for (Reply type : callEach(keys, key -> List.of("TYPE", key))) {
            types.put(keys.get(types.size()), type.text());
        }
        // The content of a module's type is known only by its dump.
        List<Reply> contents = callEach(
                keys,
                key -> KeyType.named(types.getOrDefault(key, ""))
                        .map(type -> type.contentCommand(key))
                        .orElse(List.of("DUMP", key)));
        for (int index = 0; index < keys.size(); index++) {
            String key = keys.get(index);
            String name = types.getOrDefault(key, "");
            KeyType type = KeyType.named(name).orElse(KeyType.STRING);
            List<List<String>> rows = new ArrayList<>(type.rows(contents.get(index)));
            if (type != KeyType.LIST && type != KeyType.STREAM) {
                rows.sort(Comparator.comparing(row -> row.get(0)));
            }
            Value value = Objects.requireNonNull(values.remove(key));
            if (!name.equals("none")) {
                values.put(key, new Value(value.dump(), value.expiryMs(), name.intern(), List.copyOf(rows)));
            }
        }
    }

    /**
     * Gives the keys their wanted values in one transaction, and deletes those that have none. Returns false, and changes nothing, if
     * one of them is not as expected.
     */
    public boolean replace(List<String> keys, Map<String, Value> expected, Map<String, Value> wanted)
            throws IOException {
        return runIfUnchanged(
                keys,
                expected,
                keys.stream()
                        .map(key -> {
                            Value value = wanted.get(key);
                            return value == null
                                    ? List.of("DEL", key)
                                    : List.of("RESTORE", key, "" + value.expiryMs(), value.dump(), "REPLACE", "ABSTTL");
                        })
                        .toList());
    }

    /** Runs commands in one transaction. Returns false, and changes nothing, if one of the keys is not as expected. */
    public boolean runIfUnchanged(List<String> keys, Map<String, Value> expected, List<List<String>> commands)
            throws IOException {
        List<Reply> unused = callEach(keys, key -> List.of("WATCH", key));
        Map<String, Value> found = read(keys, expected);
        for (String key : keys) {
            Value now = found.get(key);
            Value old = expected.get(key);
            if (now == null || old == null ? !Objects.equals(now, old) : !now.hasContentOf(old)) {
                call("UNWATCH");
                return false;
            }
        }
        call("MULTI");
        unused = callEach(commands, command -> command);
        return !(call("EXEC") instanceof Reply.Nil);
    }

    /** Fails unless {@link #replace} may write these keys. The server checks the rights when it queues a command. */
    public void rehearse(List<String> keys) throws IOException {
        List<Reply> unused = callEach(keys, key -> List.of("WATCH", key));
        call("MULTI");
        unused = callEach(keys, key -> List.of("DEL", key));
        unused = callEach(keys, key -> List.of("RESTORE", key, "0", "", "REPLACE", "ABSTTL"));
        call("DISCARD");
    }

    private Reply call(String... command) throws IOException {
        return callEach(List.of(""), none -> List.of(command)).get(0);
    }

    private <T> List<Reply> callEach(List<T> keys, Function<T, List<String>> command) throws IOException {
        List<List<String>> commands = keys.stream().map(command).toList();
        List<Reply> replies;
        try {
            replies = redis.call(commands);
        } catch (RedisConnection.TooLargeException e) {
            throw new IOException("its values are too large", e);
        }
        for (int index = 0; index < replies.size(); index++) {
            if (replies.get(index) instanceof Reply.Refusal refusal) {
                throw new IOException("it refuses " + commands.get(index).get(0) + " with " + refusal.code());
            }
        }
        return replies;
    }

    @Override
    public void close() {
        redis.close();
    }
}
