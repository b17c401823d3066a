package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Counts the writes of one replay that leave nothing in their store, such as a message to a channel. Thread-safe. */
public final class SentMessages {
    private static final String PUBLISH = "PUBLISH";
    private static final String NOTIFY = "NOTIFY";
    private static final Pattern NOTIFIES = Pattern.compile(
            "(?i)\\bpg_notify ?\\(|(?:^|;|\\b(?:begin|then|else|loop|do|also|instead) ) ?notify [\\w\"]");
    private static final Pattern SCRIPT_PUBLISHES = Pattern.compile("(?i)\\.p?call\\s*\\(\\s*['\"]s?publish['\"]");
    private static final Set<String> WITH_SCRIPT = Set.of("EVAL", "SCRIPT", "FUNCTION");

    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    /** Returns the name of what a statement or a routine writes besides tables. */
    static Optional<String> kindOf(String sql, SqlWrite write) {
        return NOTIFIES.matcher(sql).find()
                ? Optional.of(NOTIFY)
                : Optional.of("SQL outside tables").filter(any -> write.leavesTables());
    }

    /** A trigger or a routine may send any number, so its kind is noted without a count. */
    void onStatement(String sql, SqlReach reach) {
        reach.messages()
                .forEach(kind -> add(
                        kind,
                        kind.equals(NOTIFY) ? NOTIFIES.matcher(sql).results().count() : 0));
    }

    void onCommand(String name, List<String> arguments) {
        if (name.endsWith(PUBLISH)) {
            add(PUBLISH, 1);
        } else if (WITH_SCRIPT.contains(name) && arguments.stream().anyMatch(SCRIPT_PUBLISHES.asPredicate())) {
            add(PUBLISH, 0);
        }
    }

    private void add(String kind, long count) {
        counts.merge(kind, count, Long::sum);
    }

    void clear() {
        counts.clear();
    }

    public Map<String, Long> counts() {
        return Map.copyOf(counts);
    }
}
