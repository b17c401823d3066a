package io.tidemark.chaos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.strikes.RetriableErrors;
import io.tidemark.internal.clients.time.ClientTime;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Declares an outage, in which the brokers answer writes and commits with a retriable error. It refuses sends, commits of offsets, the
 * requests of transactions and ShareAcknowledge. Consumers stay in their groups and get records. Unlike a held request, a refused one
 * never takes effect, so a client that gives up has lost it.
 *
 * <p>The first methods select the requests; without them, those of all clients are refused. Immutable.
 *
 * <pre>{@code
 * chaos.outage().topic("payments").lasting(Duration.ofMinutes(3), () -> shop.pay("order-1"));
 * }</pre>
 */
@ApiStatus.Experimental
public final class OutageRule {
    private static final Duration FIRST_REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final Chaos chaos;
    private final Cluster cluster;
    private final Runnable onFinalCall;
    private final String text;
    private final UnaryOperator<RequestRule> limits;

    OutageRule(Chaos chaos, Runnable onFinalCall) {
        this(chaos, onFinalCall, "outage", rule -> rule);
    }

    private OutageRule(Chaos chaos, Runnable onFinalCall, String text, UnaryOperator<RequestRule> limits) {
        this.chaos = chaos;
        this.cluster = chaos.lifetime().cluster();
        this.onFinalCall = onFinalCall;
        this.text = text;
        this.limits = limits;
    }

    /** Selects the writes to a topic, and the commits of its offsets. */
    public OutageRule topic(String topic) {
        return with("topic " + topic, rule -> rule.topic(topic));
    }

    /** Selects the commits and acknowledgements of a group. */
    public OutageRule group(String groupId) {
        return with("group " + groupId, rule -> rule.group(groupId));
    }

    /** Selects the writes and the other requests of a transactional id. */
    public OutageRule transactionalId(String transactionalId) {
        return with("transactional id " + transactionalId, rule -> rule.transactionalId(transactionalId));
    }

    /** Selects the requests of the client with this {@code client.id}. */
    public OutageRule fromClient(String clientId) {
        return with("client " + clientId, rule -> rule.fromClient(clientId));
    }

    /** Runs an outage like {@link #lasting(Duration, Runnable)}, for an application that has work already. */
    public void lasting(Duration length) {
        lasting(length, () -> {});
    }

    /**
     * Begins the outage, runs an action, waits for the first refused request, lets a time pass, and ends the outage. In a test with
     * {@code @ClientClock}, it {@linkplain io.tidemark.ClusterClock#withClients() advances the clocks} by that time. Otherwise it waits.
     *
     * @param length for example 3 minutes, which is more than the default timeouts of producers and consumers
     * @param action gives the application work. If it waits for a refused request, it waits in real time
     * @throws AssertionError if no request is refused within 30 seconds after the action
     * @throws IllegalArgumentException if the length is not positive
     */
    public void lasting(Duration length, Runnable action) {
        onFinalCall.run();
        if (!length.isPositive()) {
            throw new IllegalArgumentException("An outage cannot last for [" + length + "]; expected more than zero");
        }
        List<RequestFault> refusals = begin();
        try {
            action.run();
            if (!upTo(FIRST_REQUEST_TIMEOUT).until(() -> refusals.stream().anyMatch(one -> one.triggerCount() > 0))) {
                throw new AssertionError("Fault [" + text + "] has refused no request within " + FIRST_REQUEST_TIMEOUT
                        + "; expected a write or a commit. Give the application work in the action of lasting(...)");
            }
            if (ClientTime.isReadByClients()) {
                cluster.clock().withClients().advance(length);
            } else {
                upTo(length).until(() -> refusals.stream().allMatch(RequestFault::isHealed));
            }
        } finally {
            refusals.forEach(RequestFault::heal);
            chaos.activeFaults().remember("outageOver", text);
        }
    }

    /**
     * Begins the outage and returns at once. {@link Chaos#healRequests()} or a heal ends it. The test fails if it refuses no request,
     * unless {@link Chaos#maybe()} follows.
     */
    public Chaos untilHealed() {
        onFinalCall.run();
        begin();
        return chaos;
    }

    private List<RequestFault> begin() {
        RequestRule selected = limits.apply(ClusterInternals.requests(cluster));
        List<RequestFault> refusals = RetriableErrors.BY_REQUEST.entrySet().stream()
                .collect(groupingBy(
                        Map.Entry::getValue, TreeMap::new, mapping(Map.Entry::getKey, toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(error ->
                        selected.on(error.getValue().toArray(ApiKey[]::new)).answer(error.getKey()))
                .toList();
        chaos.activeFaults().declared(text, refusals);
        return refusals;
    }

    private Wait upTo(Duration timeout) {
        return Wait.upTo(timeout, "the " + text)
                .backingOff(Duration.ofMillis(2))
                .failingOn(cluster::requireNoHalt);
    }

    private OutageRule with(String words, UnaryOperator<RequestRule> limit) {
        return new OutageRule(chaos, onFinalCall, text + " " + words, rule -> limit.apply(limits.apply(rule)));
    }
}
