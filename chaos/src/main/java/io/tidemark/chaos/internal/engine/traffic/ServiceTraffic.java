package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.engine.http.HttpRules;
import io.tidemark.chaos.internal.engine.run.Services.Kind;
import io.tidemark.chaos.internal.engine.run.Services.Redis;
import io.tidemark.chaos.internal.engine.run.Services.Sent;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.service.HttpCall;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the instances have done at other services than Kafka, over all their starts. Thread-safe. */
public final class ServiceTraffic {
    private static final int MOST_BYTES = 32 << 20;
    private static final int BYTES_OF_A_CALL = 200;
    private static final int MOST_KINDS = 5_000;

    private final StartupRequests starts;
    private final Map<Kind, Tally> writes = new LinkedHashMap<>();
    private final Set<Kind> queries = new LinkedHashSet<>();
    private final Map<String, Long> changes = new HashMap<>();
    private final List<Call> calls = new ArrayList<>();

    /** The first answered request of each kind that HTTP says only reads. */
    private final Map<String, Call> readings = new LinkedHashMap<>();

    private long bytes;
    private long exchanges;
    private boolean hasQueries;

    /** @param name for example {@code POST /orders/?} */
    public record Call(String service, String name, HttpCall http) {}

    private static final class Tally {
        final Set<StartupRequests.Sender> senders = new HashSet<>();
        boolean isAnswered;
        boolean mayHaveChangedARow;
    }

    ServiceTraffic(StartupRequests starts) {
        this.starts = starts;
    }

    synchronized void on(Exchange exchange, StartupRequests.Sender sender) {
        exchanges++;
        hasQueries |= !exchange.isChange() || exchange.statement().isEmpty();
        if (!exchange.isChange()) {
            if (queries.size() < MOST_KINDS) {
                queries.addAll(kindsOf(exchange));
            }
            return;
        }
        changes.merge(exchange.service(), 1L, Long::sum);
        if (exchange.serviceRequest().language() == Language.HTTP
                && HttpRules.onlyReads(exchange.statement().split(" ", 2)[0])) {
            hasQueries = true;
            HttpCall answered = exchange.http();
            if (answered != null && readings.size() < MOST_KINDS) {
                readings.putIfAbsent(
                        exchange.statement(), new Call(exchange.service(), exchange.statement(), answered));
            }
            return;
        }
        for (Kind kind : kindsOf(exchange)) {
            Tally tally = writes.computeIfAbsent(bounded(kind), first -> new Tally());
            if (exchange.isAnswered()) {
                tally.isAnswered = true;
                tally.mayHaveChangedARow |= !exchange.hasChangedNoRow();
            } else {
                tally.senders.add(sender);
            }
        }
        HttpCall http = exchange.http();
        if (http != null && !isFull()) {
            bytes += BYTES_OF_A_CALL + http.target().length() + http.body().length;
            calls.add(new Call(exchange.service(), exchange.statement(), http));
        }
    }

    private static List<Kind> kindsOf(Exchange exchange) {
        ServiceRequest request = exchange.serviceRequest();
        RedisLogin login = exchange.redisLogin();
        Redis redis = login == null ? null : new Redis(exchange.service(), exchange.serviceAddress(), login);
        RedisCommand command = request.redis();
        return command == null
                ? List.of(new Kind(exchange.service(), request.language(), request.name(), redis, null))
                : command.byKey().stream()
                        .map(one -> new Kind(exchange.service(), request.language(), request.name(), redis, one))
                        .toList();
    }

    /** A kind for which there is no room counts as unknown, so that the readers expect it anywhere. */
    private Kind bounded(Kind kind) {
        return writes.size() < MOST_KINDS || writes.containsKey(kind)
                ? kind
                : new Kind(kind.service(), Language.UNKNOWN, "", kind.redis(), null);
    }

    /** Returns a number that rises with each request that may change something in a service, and with its answer. */
    public synchronized long changes(String service) {
        return changes.getOrDefault(service, 0L);
    }

    /** Returns a number that rises with each request and each answer. */
    public synchronized long exchanges() {
        return exchanges;
    }

    /** Returns true if an instance may have read from a service. */
    public synchronized boolean hasQueries() {
        return hasQueries;
    }

    /** Returns the kinds of requests that may change something, in the order in which they first came. */
    public synchronized List<Sent> writes() {
        return writes.entrySet().stream()
                .map(one -> new Sent(
                        one.getKey(),
                        starts.areAllStarting(one.getValue().senders),
                        one.getValue().isAnswered && !one.getValue().mayHaveChangedARow))
                .toList();
    }

    /** Returns the kinds of requests that only read. */
    public synchronized List<Kind> queries() {
        return List.copyOf(queries);
    }

    /** Returns the answered HTTP requests that may change something, from an index on. */
    public synchronized List<Call> callsFrom(int index) {
        return List.copyOf(calls.subList(index, calls.size()));
    }

    /** Returns the same as {@link #callsFrom}, and one request of each kind that only reads. */
    public synchronized List<Call> allCallsFrom(int index) {
        return Stream.concat(callsFrom(index).stream(), readings.values().stream())
                .toList();
    }

    public synchronized int callCount() {
        return calls.size();
    }

    /** Returns the sum of {@link #changes(String)} for all services. */
    public synchronized long allChanges() {
        return changes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns true if it keeps no more HTTP requests. */
    public synchronized boolean isFull() {
        return bytes > MOST_BYTES;
    }
}
