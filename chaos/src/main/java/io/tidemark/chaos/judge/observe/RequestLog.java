package io.tidemark.chaos.judge.observe;

import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.gateway.Interceptor;
import io.tidemark.chaos.judge.observe.Request.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Numbers the changes that an application sends to Kafka, and its requests to other services. Thread-safe. */
public final class RequestLog implements Interceptor {
    private final String clientId;
    private final IdleCommits idleCommits = new IdleCommits();
    private final List<Request> requests = new ArrayList<>();
    private final Map<Kind, Integer> byKind = new HashMap<>();
    private final Map<String, Integer> byService = new HashMap<>();
    private final Set<String> writers = new TreeSet<>();
    private final Set<String> groups = new TreeSet<>();

    /** @param clientId the beginning of the {@code client.id}s whose requests to Kafka count */
    public RequestLog(String clientId) {
        this.clientId = clientId;
    }

    @Override
    public void on(Exchange exchange) {
        add(exchange);
    }

    /** Returns null for an answer, and for a request that does not count. */
    public synchronized @Nullable Request add(Exchange exchange) {
        boolean isKafka = exchange.apiKey() != null;
        boolean isIdle = !exchange.isAnswered() && idleCommits.read(exchange);
        if (exchange.isAnswered() || (isKafka && !exchange.isChange())) {
            return null;
        }
        if (isKafka) {
            writers.add(exchange.clientId());
            if (exchange.request() instanceof OffsetCommitRequest commit) {
                groups.add(commit.groupId());
            } else if (exchange.request() instanceof TxnOffsetCommitRequest commit) {
                groups.add(commit.groupId());
            }
            if (!exchange.clientId().startsWith(clientId)) {
                return null;
            }
        }
        Kind kind = Kind.of(exchange, isIdle ? " without progress" : exchange.statement());
        int number = byKind.merge(kind, 1, Integer::sum);
        Request request = new Request(
                kind,
                number,
                isKafka
                        ? exchange.apiKey() + " " + number + kind.statement()
                        : exchange.describe(byService.merge(exchange.service(), 1, Integer::sum)));
        requests.add(request);
        return request;
    }

    public synchronized List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Returns the {@code client.id}s of all clients that have changed something in Kafka. */
    public synchronized List<String> writers() {
        return List.copyOf(writers);
    }

    /** Returns true if any client of the application has committed offsets for this group. */
    public synchronized boolean commitsFor(String group) {
        return groups.contains(group);
    }
}
