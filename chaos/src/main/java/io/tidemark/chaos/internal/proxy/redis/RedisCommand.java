package io.tidemark.chaos.internal.proxy.redis;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a command of Redis is about. It has no values.
 *
 * @param keys those that it writes, or the first one that it reads
 * @param setsExpiry true if its keys have a time to live afterwards
 */
public record RedisCommand(String name, Set<KeyPattern> keys, Reach reach, boolean setsExpiry) {
    /** What a command can change. */
    public enum Reach {
        NO_DATA,
        ITS_KEYS,
        /** A script, an unknown command, or one that is too long to be read. */
        ANY_KEY,
        /** A channel, or another database of the server. */
        ELSEWHERE
    }

    private static final Pattern EXPIRY = Pattern.compile("P?EXPIRE(AT)?");
    private static final Pattern CHANGES_EXPIRY = Pattern.compile("H?P?EXPIRE(AT)?|H?PERSIST|GETEX|PFCOUNT");
    private static final Pattern NO_DATA =
            Pattern.compile("H?P?EXPIRE(AT|TIME)?|H?PERSIST|HP?TTL|TOUCH|GETEX|SCRIPT|WAIT(AOF)?"
                    + "|KEYS|RANDOMKEY|DUMP|OBJECT|MEMORY|PFCOUNT|BITPOS|[SZ]RANDMEMBER|HRANDFIELD|[SZ]INTERCARD|ZLEXCOUNT|XINFO"
                    + "|GEO(POS|DIST|HASH|SEARCH)|PUBSUB|\\w+_RO");
    private static final Pattern FIRST_KEY =
            Pattern.compile("P?SETEX|SET(NX|RANGE|BIT)?|GET(SET|DEL)|APPEND|BITFIELD|RESTORE"
                    + "|(H?IN|DE)CR(BY(FLOAT)?)?|HM?SET(NX|EX)?|H(GET)?DEL|[LR](PUSHX?|POP)|L(SET|REM|TRIM|INSERT)|S(ADD|REM|POP)"
                    + "|[SZ](DIFF|INTER|UNION|RANGE)STORE|Z(ADD|INCRBY|POP(MIN|MAX)|REM(RANGEBY\\w+)?)|PF(ADD|MERGE)|GEOADD"
                    + "|X(ADD|DEL|TRIM|ACK|(AUTO)?CLAIM|SETID)|\\w+\\.(SET|DEL|ADD|\\w*INCRBY|\\w*APPEND)");
    private static final Pattern COUNT = Pattern.compile("\\d{1,6}");

    /**
     * @param arguments the first ones, with one character for each byte
     * @param isWhole false if more follow
     */
    public static RedisCommand of(String name, List<String> arguments, boolean isWhole, boolean isChange) {

        if (!isChange || NO_DATA.matcher(name).matches()) {
            boolean hasKey = !isChange || name.contains("EXPIRE");
            return new RedisCommand(
                    name,
                    patterns(keys(arguments, 0, hasKey ? 1 : 0, 1)),
                    Reach.NO_DATA,
                    EXPIRY.matcher(name).matches());
        }
        Set<KeyPattern> keys = patterns(writtenKeys(name, arguments));
        Reach reach = switch (name) {
            case "PUBLISH", "SPUBLISH", "MOVE", "MIGRATE", "SWAPDB" -> Reach.ELSEWHERE;
            case "COPY" -> hasOption(arguments, "DB") ? Reach.ELSEWHERE : Reach.ITS_KEYS;
            case "EVAL", "EVALSHA", "FCALL" -> Reach.ANY_KEY;
            default ->
                !keys.isEmpty() && (isWhole || FIRST_KEY.matcher(name).matches()) ? Reach.ITS_KEYS : Reach.ANY_KEY;
        };
        boolean setsExpiry = name.matches("P?SETEX") || (name.equals("SET") && hasOption(arguments, "[EP]X(AT)?"));
        return new RedisCommand(name, keys, reach, setsExpiry);
    }

    private static boolean hasOption(List<String> arguments, String option) {
        return arguments.stream().skip(2).anyMatch(word -> word.matches("(?i)" + option));
    }

    /** Returns the keys whose content or expiry a command names for a change. */
    public static List<String> writtenKeys(String name, List<String> arguments) {
        int size = arguments.size();
        return switch (name) {
            case "DEL", "UNLINK" -> keys(arguments, 0, size, 1);
            case "MSET", "MSETNX" -> keys(arguments, 0, size, 2);
            case "BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX" -> keys(arguments, 0, size - 1, 1);
            case "RENAME", "RENAMENX", "SMOVE", "LMOVE", "BLMOVE", "RPOPLPUSH", "BRPOPLPUSH" ->
                keys(arguments, 0, 2, 1);
            case "BITOP", "XGROUP", "COPY" -> keys(arguments, 1, 2, 1);
            case "EVAL", "EVALSHA", "FCALL" ->
                size > 1 && COUNT.matcher(arguments.get(1)).matches()
                        ? keys(arguments, 2, 2 + Integer.parseInt(arguments.get(1)), 1)
                        : List.of();
            default ->
                keys(
                        arguments,
                        0,
                        FIRST_KEY.matcher(name).matches()
                                        || CHANGES_EXPIRY.matcher(name).matches()
                                ? 1
                                : 0,
                        1);
        };
    }

    private static Set<KeyPattern> patterns(List<String> keys) {
        return keys.stream().map(KeyPattern::of).collect(Collectors.toUnmodifiableSet());
    }

    private static List<String> keys(List<String> arguments, int from, int to, int step) {
        return IntStream.iterate(from, index -> index < Math.min(to, arguments.size()), index -> index + step)
                .mapToObj(arguments::get)
                .toList();
    }

    /** Returns the same command for each of its keys alone. */
    public List<RedisCommand> byKey() {
        return keys.size() < 2
                ? List.of(this)
                : keys.stream()
                        .map(key -> new RedisCommand(name, Set.of(key), reach, setsExpiry))
                        .toList();
    }
}
