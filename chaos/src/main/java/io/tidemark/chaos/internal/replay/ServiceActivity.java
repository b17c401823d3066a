package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.http.HttpRules;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.chaos.internal.proxy.sql.SqlName;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts the requests of one replay that have changed something in a service, and notes those that look for rows. Thread-safe. */
final class ServiceActivity {
    private static final int MOST_KINDS = 5_000;
    private static final Pattern SEARCHING_WRITE = Pattern.compile("(?i)update|delete|with");

    /** When each statement that looks for rows was last sent. */
    private final Map<String, Long> searchNanos = new HashMap<>();

    private final Set<String> beforeInput = new HashSet<>();
    private final Map<String, Long> answered = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    /** The statements that a commit or a rollback has followed. The others are taken to commit by themselves. */
    private final Set<String> transactional = new HashSet<>();

    /** The statements since the end of the last transaction, by their connection. */
    private final Map<Object, Map<String, Long>> open = new WeakHashMap<>();

    /** How many HTTP requests of each kind have had no response. */
    private final Map<String, Long> withoutResponse = new HashMap<>();

    private final Set<String> noise;
    private long writes;

    /** @param noise the places that change without input */
    ServiceActivity(Set<Target> noise) {
        this.noise = noise.stream().map(place -> plainNameOf(place.name())).collect(Collectors.toSet());
    }

    void on(Exchange exchange) {
        String statement = exchange.statement();
        boolean isHttp = exchange.serviceRequest().language() == ServiceRequest.Language.HTTP;
        if (isHttp) {
            onHttp(statement, exchange.isAnswered());
        }
        if (!exchange.isChange() || SEARCHING_WRITE.matcher(statement).lookingAt()) {
            onSearch(statement);
        }
        if (statement.equalsIgnoreCase("commit") || statement.equalsIgnoreCase("rollback")) {
            onEnd(exchange.connection(), statement.equalsIgnoreCase("commit"), exchange.isAnswered());
        } else if (exchange.isAnswered()
                && exchange.isChange()
                && !exchange.hasChangedNoRow()
                && !(isHttp && HttpRules.onlyReads(statement.split(" ", 2)[0]))) {
            onWrite(exchange.connection(), statement, !isHttp);
        }
    }

    synchronized void onHttp(String request, boolean isResponse) {
        withoutResponse.merge(request, isResponse ? -1L : 1L, Long::sum);
    }

    synchronized boolean lacksResponseTo(String request) {
        return withoutResponse.getOrDefault(request, 0L) > 0;
    }

    synchronized void onSearch(String statement) {
        if (searchNanos.size() < MOST_KINDS || searchNanos.containsKey(statement)) {
            searchNanos.put(statement, SystemTime.nanos());
        }
    }

    synchronized void onInput() {
        beforeInput.addAll(searchNanos.keySet());
    }

    /** Returns true if a statement has looked for rows of this table before the input, or within this time. */
    synchronized boolean polls(String table, Duration within) {
        return searchNanos.entrySet().stream()
                .filter(search ->
                        beforeInput.contains(search.getKey()) || !SystemTime.hasPassed(within, search.getValue()))
                .flatMap(search -> SqlName.allIn(search.getKey()).stream())
                .anyMatch(name -> name.inLowerCase().equals(plainNameOf(table)));
    }

    private static String plainNameOf(String table) {
        return table.substring(table.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    synchronized void onWrite(Object connection, String statement, boolean isToStore) {
        writes += isNoise(statement, isToStore) ? 0 : 1;
        if (isToStore && (answered.size() < MOST_KINDS || answered.containsKey(statement))) {
            answered.merge(statement, 1L, Long::sum);
            open.computeIfAbsent(connection, first -> new HashMap<>()).merge(statement, 1L, Long::sum);
        }
    }

    private boolean isNoise(String statement, boolean isToStore) {
        if (noise.isEmpty()) {
            return false;
        }
        List<String> places = isToStore ? tablesOf(statement) : List.of(plainNameOf(statement));
        return !places.isEmpty() && noise.containsAll(places);
    }

    /** Returns none if they are unknown. */
    private static List<String> tablesOf(String statement) {
        return SqlWrite.of(statement).stream()
                .flatMap(write -> write.targets().stream())
                .map(target -> target.table().inLowerCase())
                .toList();
    }

    /** Notes the request that ends a transaction, or its response. */
    synchronized void onEnd(Object connection, boolean commits, boolean isAnswered) {
        Map<String, Long> statements = open.getOrDefault(connection, Map.of());
        transactional.addAll(statements.keySet());
        if (isAnswered && commits) {
            statements.forEach((statement, count) -> committed.merge(statement, count, Long::sum));
        }
        if (isAnswered || !commits) {
            open.remove(connection);
        }
    }

    /** Leaves out noise, so that a task which only renews a lease has found no work. */
    synchronized long writes() {
        return writes;
    }

    /** Returns how often each statement has taken effect that names this table, or whose tables are unknown. */
    synchronized Map<String, Long> writesTo(String table) {
        String name = plainNameOf(table);
        return answered.keySet().stream()
                .filter(statement -> {
                    List<String> tables = tablesOf(statement);
                    return tables.isEmpty() || tables.contains(name);
                })
                .collect(Collectors.toMap(
                        statement -> statement,
                        statement -> (transactional.contains(statement) ? committed : answered)
                                .getOrDefault(statement, 0L)));
    }
}
