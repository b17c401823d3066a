package io.tidemark.requests;

import io.tidemark.broker.faults.request.AnswerAction;
import io.tidemark.broker.faults.request.ConnectionAction;
import io.tidemark.broker.faults.request.DeliveryAction;
import io.tidemark.broker.faults.request.FetchAction;
import io.tidemark.broker.faults.request.ObserveAction;
import io.tidemark.broker.faults.request.RequestAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction;
import io.tidemark.broker.faults.request.Trigger;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.nodes.faults.FaultListener;
import io.tidemark.internal.nodes.faults.FaultSentences;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Selects requests and declares a fault on them. Without restrictions a rule matches every request from every client to
 * every node. Requests between nodes only match if {@link #fromNodes} or {@link #fromAnyone} is used. Immutable and
 * thread-safe.
 *
 * <pre>{@code
 * // The first batch is appended, but its producer gets no answer.
 * RequestFault lost = cluster.requests()
 *         .on(ApiKey.PRODUCE).fromClient("orders-app").toBroker(1).topic("orders").once()
 *         .loseAnswer();
 * }</pre>
 *
 * <p>The methods that return a {@link RequestFault} declare the fault. It is in effect from then on until it is healed.
 * If several faults match a request, they are applied in the order in which they were declared, until one of them ends
 * the request. Delays are measured by the cluster's clock. If a test's method begins a rule and never gives it a fault or an observer,
 * the test fails at its end.
 */
@ApiStatus.Stable
public final class RequestRule {
    private final Context context;
    private final RequestScope scope;
    private final Trigger trigger;
    private final BooleanSupplier condition;

    /** The part of a rule that does not select requests. */
    private record Context(
            RequestFaultRegistry registry,
            IntConsumer nodeCheck,
            FaultListener faultListener,
            Supplier<Consumer<Mistake>> reporters,
            Consumer<RequestFault> onDeclared,
            Consumer<RequestObserver> onObserver,
            Runnable onEnd) {}

    RequestRule(
            RequestFaultRegistry registry,
            IntConsumer nodeCheck,
            FaultListener faultListener,
            Supplier<Consumer<Mistake>> reporters,
            long seed) {
        this(new Context(registry, nodeCheck, faultListener, reporters, fault -> {}, observer -> {}, () -> {}), seed);
    }

    private RequestRule(Context context, long seed) {
        this(context, RequestScope.CLIENTS, Trigger.always(seed), () -> true);
    }

    private RequestRule(Context context, RequestScope scope, Trigger trigger, BooleanSupplier condition) {
        this.context = context;
        this.scope = scope;
        this.trigger = trigger;
        this.condition = condition;
    }

    private RequestRule with(RequestScope newScope) {
        return new RequestRule(context, newScope, trigger, condition);
    }

    private RequestRule with(Trigger newTrigger) {
        return new RequestRule(context, scope, newTrigger, condition);
    }

    /** Returns a rule that passes each fault to a listener when it is declared, also by rules derived from this one. */
    public RequestRule whenDeclared(Consumer<RequestFault> listener) {
        return new RequestRule(
                new Context(
                        context.registry(),
                        context.nodeCheck(),
                        context.faultListener(),
                        context.reporters(),
                        context.onDeclared().andThen(listener),
                        context.onObserver(),
                        context.onEnd()),
                scope,
                trigger,
                condition);
    }

    RequestRule whenObserved(Consumer<RequestObserver> listener, Runnable onEnd) {
        return new RequestRule(
                new Context(
                        context.registry(),
                        context.nodeCheck(),
                        context.faultListener(),
                        context.reporters(),
                        context.onDeclared(),
                        listener,
                        onEnd),
                scope,
                trigger,
                condition);
    }

    /** Matches only requests of these APIs. */
    public RequestRule on(ApiKey... apis) {
        return with(scope.on(new LinkedHashSet<>(Arrays.asList(apis))));
    }

    /**
     * Matches only requests of these APIs, given by Kafka's names, for example {@code PRODUCE}.
     *
     * @throws IllegalArgumentException if there is no such API
     */
    public RequestRule on(String... apis) {
        return on(Arrays.stream(apis).map(this::apiNamed).toArray(ApiKey[]::new));
    }

    private ApiKey apiNamed(String name) {
        try {
            return ApiKey.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw refused(new IllegalArgumentException(
                    "Kafka has no API [" + name + "]; expected one of " + Arrays.toString(ApiKey.values()), e));
        }
    }

    /**
     * Matches only requests from clients with one of these {@code client.id}s. {@code billing*} matches all ids that begin
     * with {@code billing}, for example those of the threads of Kafka Streams.
     */
    public RequestRule fromClient(String... clientIds) {
        return with(scope.fromClients(new LinkedHashSet<>(Arrays.asList(clientIds))));
    }

    /**
     * Matches only requests that these nodes, brokers or controllers, send to other nodes. Without arguments it matches
     * the requests of all nodes.
     */
    public RequestRule fromNodes(int... nodeIds) {
        return with(scope.fromNodes(known(nodeIds)));
    }

    /** Matches requests from clients and from nodes. */
    public RequestRule fromAnyone() {
        return with(scope.fromAnyone());
    }

    /** Matches only requests between two nodes, in both directions. */
    public RequestRule between(int nodeId, int otherId) {
        return fromNodes(nodeId, otherId).toBroker(nodeId, otherId);
    }

    /**
     * Starts a rule for the replication to one or more brokers as followers. The restrictions of this rule do not apply
     * to it.
     *
     * @throws IllegalArgumentException if no broker is given
     */
    public ReplicationRule replicationOf(int... brokerIds) {
        return new ReplicationRule(new RequestRule(context, trigger.seed()), brokerIds);
    }

    /** Matches only requests to these brokers or controllers. */
    public RequestRule toBroker(int... nodeIds) {
        return with(scope.to(known(nodeIds)));
    }

    private Set<Integer> known(int... nodeIds) {
        try {
            IntStream.of(nodeIds).forEach(context.nodeCheck());
        } catch (RuntimeException e) {
            throw refused(e);
        }
        return IntStream.of(nodeIds).boxed().collect(Collectors.toSet());
    }

    /** Matches only requests that concern this topic, including fetches in a session that contains it. */
    public RequestRule topic(String topic) {
        return with(scope.topic(topic));
    }

    /** Matches only requests that concern this partition or its whole topic. */
    public RequestRule partition(String topic, int partition) {
        return with(scope.topic(topic, partition));
    }

    /** Matches only requests that concern this consumer group. */
    public RequestRule group(String groupId) {
        return with(scope.group(groupId));
    }

    /** Matches only requests that concern this transactional id. */
    public RequestRule transactionalId(String transactionalId) {
        return with(scope.transactionalId(transactionalId));
    }

    /** Applies the fault only to the first matching request. */
    public RequestRule once() {
        return times(1);
    }

    /** Applies the fault only to the first {@code most} matching requests. */
    public RequestRule times(int most) {
        return with(trigger.most(positive(most, "times")));
    }

    /** Applies the fault only to the first {@code most} matching requests of each client id, for each API and node. */
    public RequestRule timesForEachClient(int most) {
        return with(trigger.mostOfEachClient(positive(most, "times")));
    }

    /** Applies the fault only to the n-th matching request, counted from 1. */
    public RequestRule onNumber(int n) {
        return with(trigger.skip(positive(n, "number") - 1L).most(1));
    }

    /** Applies the fault only after the given number of matching requests has passed. */
    public RequestRule after(int passed) {
        return with(trigger.skip(positive(passed, "count to let pass")));
    }

    private int positive(int value, String what) {
        if (value < 1) {
            throw refused(
                    new IllegalArgumentException("A fault cannot have [" + value + "] as its " + what + ": 1 or more"));
        }
        return value;
    }

    /**
     * Applies the fault to each matching request with a probability, using the cluster's seed.
     *
     * @param probability above 0, up to 1 inclusive
     */
    public RequestRule withProbability(double probability) {
        return withProbability(probability, trigger.seed());
    }

    /**
     * Applies the fault to each matching request with a probability, using the given seed.
     *
     * @param probability above 0, up to 1 inclusive
     */
    public RequestRule withProbability(double probability, long seed) {
        if (!(probability > 0 && probability <= 1)) {
            throw refused(new IllegalArgumentException(
                    "A fault cannot be triggered with the probability [" + probability + "]: above 0, up to 1"));
        }
        return with(trigger.probability(probability, seed));
    }

    /**
     * Applies the fault only while a condition is true. The condition is evaluated on a node's thread and must not
     * block. If it throws, the request passes, and the test fails at its end.
     */
    public RequestRule when(BooleanSupplier newCondition) {
        Consumer<Mistake> reporter = context.reporters().get();
        return new RequestRule(context, scope, trigger.conditional(), () -> {
            try {
                return newCondition.getAsBoolean();
            } catch (RuntimeException | AssertionError | LinkageError e) {
                reporter.accept(new Mistake("condition of the rule [" + this + "]", "has thrown " + e, e));
                return false;
            }
        });
    }

    /**
     * Answers everything in the request with an error, without handling the request. Not applied if the answer has no
     * field for an error: Produce with acks=0, and Metadata for all topics before version 13.
     *
     * <p>If a retriable error refuses the first batch of an idempotent producer, the batches that are already under way
     * behind it get the error too. Otherwise they would overtake it, and it could never be written.
     */
    public RequestFault answer(ErrorCode error) {
        return declare("answer " + error, "answers %s with " + error, new AnswerAction.Answer(error, false));
    }

    /** Handles the request, but answers everything in it with an error, so that the client believes that it failed. */
    public RequestFault answerAfterwards(ErrorCode error) {
        return declare(
                "do it and answer " + error,
                "lets the node handle %s, and then answers with " + error,
                new AnswerAction.Answer(error, true));
    }

    /**
     * Handles the request, but closes the connection instead of sending the answer. The client cannot know whether the
     * request was handled.
     */
    public RequestFault loseAnswer() {
        return declare("lose the answer", "loses the response to %s", new ConnectionAction.LoseAnswer());
    }

    /**
     * Handles the request, but sends no answer to it or to any later request on the connection, which stays open. The
     * client runs into its {@code request.timeout.ms}. Healing the fault resets the connection.
     */
    public RequestFault leaveUnanswered() {
        return declare(
                "leave unanswered",
                "lets the node handle %s, and then keeps the connection open and silent",
                new ConnectionAction.Mute(true));
    }

    /**
     * Makes the connection half open, as after a crash of the other end without notice: the client can send, but gets
     * neither an answer nor an error. The request is not handled. Healing the fault resets the connection.
     */
    public RequestFault halfOpen() {
        return declare(
                "half-open connection",
                "swallows %s, and keeps the connection open and silent",
                new ConnectionAction.Mute(false));
    }

    /**
     * Silences the connections that are open now, as a load balancer or NAT gateway does that has lost its state. Neither
     * requests nor responses pass, and the client gets no error. New connections work. The fault is triggered by the first
     * request or response that a connection loses. Healing it resets these connections.
     */
    public RequestFault forgetConnections() {
        return declare(
                "forget the open connections",
                "swallows %s on connections that were open when it began",
                new ConnectionAction.Forget(0));
    }

    /**
     * Silences each connection like {@link #forgetConnections()} once it has had no request and no response for a time, as a
     * load balancer with an idle timeout does. Idle time before this call counts; time by which the test advances the clock
     * does not, because clients do not see it. A client that closes its idle connections in time never triggers the fault.
     *
     * @throws IllegalArgumentException if the time is less than 1 ms
     */
    public RequestFault forgetIdleConnections(Duration idle) {
        if (Deadline.capped(idle).toMillis() < 1) {
            throw refused(new IllegalArgumentException("Connections cannot be forgotten after [" + idle
                    + "]: give 1 ms or more, or use forgetConnections() for all that are open now"));
        }
        return declare(
                "forget connections idle for " + idle,
                "swallows %s on connections that were idle for " + FaultSentences.of(idle),
                new ConnectionAction.Forget(Deadline.capped(idle).toMillis()));
    }

    /**
     * Drops the request, as a network that loses its packets. The connection is reset after the given time, in which
     * TCP would retransmit in vain.
     */
    public RequestFault drop(Duration giveUpAfter) {
        return declare(
                "drop",
                "drops %s, and ends the connection after " + FaultSentences.of(giveUpAfter),
                new ConnectionAction.Drop(Deadline.capped(giveUpAfter).toMillis()));
    }

    /** Closes the connection cleanly instead of handling the request. */
    public RequestFault closeConnection() {
        return declare(
                "close the connection", "closes the connection on receiving %s", new ConnectionAction.Close(false));
    }

    /** Resets the connection instead of handling the request. */
    public RequestFault resetConnection() {
        return declare(
                "reset the connection", "resets the connection on receiving %s", new ConnectionAction.Close(true));
    }

    /** Delays the handling of each request, and with it all later requests on the same connection. */
    public RequestFault delay(Duration by) {
        return declare(
                "delay by " + by,
                "delays %s by " + FaultSentences.of(by),
                new TimingAction.Delay(Deadline.capped(by).toMillis(), 0, false));
    }

    /**
     * Delays the handling of each request by a random time.
     *
     * @param by the shortest delay
     * @param jitter how much longer the delay is at most; the seed determines it
     */
    public RequestFault delay(Duration by, Duration jitter) {
        if (jitter.isNegative()) {
            throw refused(
                    new IllegalArgumentException("The jitter of a delay is [" + jitter + "]; expected zero or more"));
        }
        Duration longest = Deadline.capped(by).plus(Deadline.capped(jitter));
        return declare(
                "delay by " + by + " to " + longest,
                "delays %s by " + FaultSentences.of(by) + " to " + FaultSentences.of(longest),
                new TimingAction.Delay(
                        Deadline.capped(by).toMillis(), Deadline.capped(jitter).toMillis(), false));
    }

    /** Handles each request, but delays its answer. */
    public RequestFault delayAnswer(Duration by) {
        return declare(
                "delay the answer by " + by,
                "delays the response to %s by " + FaultSentences.of(by),
                new TimingAction.Delay(Deadline.capped(by).toMillis(), 0, true));
    }

    /** Limits the bandwidth of each connection, for requests and answers. */
    public RequestFault limitBandwidth(long bytesPerSecond) {
        if (bytesPerSecond < 1) {
            throw refused(
                    new IllegalArgumentException("No request ever passes at [" + bytesPerSecond + "] bytes a second"));
        }
        return declare(
                "limit to " + bytesPerSecond + " bytes/s",
                "limits %s to " + bytesPerSecond + " bytes a second",
                new TimingAction.Bandwidth(bytesPerSecond));
    }

    /**
     * Holds each request, before it is handled, until it is {@linkplain RequestFault#release released} or the fault is
     * healed.
     */
    public RequestFault hold() {
        return declare("hold", "holds back %s", new TimingAction.Hold(true, false));
    }

    /** Handles each request, but holds its answer until it is released or the fault is healed. */
    public RequestFault holdAnswer() {
        return declare("hold the answer", "holds back the response to %s", new TimingAction.Hold(false, true));
    }

    /**
     * Cuts the connections: nothing arrives in either direction, including answers that are already being sent, and
     * neither side gets an error. After the fault is healed, everything that neither side has given up is delivered, as
     * with TCP.
     */
    public RequestFault cutOff() {
        return declare("cut off", "holds back %s, in both directions", new TimingAction.Hold(true, true));
    }

    /** Handles each request twice and sends only the second answer, as if the client had sent the request again. */
    public RequestFault duplicate() {
        return declare("duplicate", "duplicates %s", new AnswerAction.Duplicate());
    }

    /**
     * Answers each fetch with the record batches of a partition in the reverse order. Only answers with several batches
     * of one partition are affected. An unmodified consumer does not detect this: it loses records and gets others
     * twice.
     */
    public RequestFault answerOutOfOrder() {
        return on(ApiKey.FETCH)
                .declare(
                        "answer out of order",
                        "reverses the batches in the response to %s",
                        new FetchAction.ReverseBatches());
    }

    /** Answers each fetch with only the next record of one partition. A compressed batch stays whole. */
    public RequestFault answerOneRecord() {
        return on(ApiKey.FETCH)
                .declare("answer one record", "answers %s with one record at a time", new DeliveryAction.OneRecord());
    }

    /** Answers each fetch with one batch for each record. A compressed batch stays whole. */
    public RequestFault splitBatches() {
        return on(ApiKey.FETCH)
                .declare(
                        "split batches", "splits the batches in the response to %s", new DeliveryAction.SmallBatches());
    }

    /** Delays those answers to fetches that have records. */
    public RequestFault delayRecords(Duration by) {
        return on(ApiKey.FETCH)
                .declare(
                        "delay records by " + by,
                        "delays the records in the response to %s by " + FaultSentences.of(by),
                        new DeliveryAction.Late(Deadline.capped(by).toMillis()));
    }

    /**
     * Answers fetches without the records of the rule's topic or partition. Other partitions are not affected. For a
     * follower, this is a {@linkplain #replicationOf stall}. With a trigger such as {@link #when}, however, the leader sees
     * all its fetches, and takes it back into the ISR if the high watermark stands.
     */
    public RequestFault withholdRecords() {
        return on(ApiKey.FETCH)
                .declare(
                        "withhold records",
                        "withholds the records from the response to %s",
                        new FetchAction.WithholdRecords(0));
    }

    /** Passes a copy of each request and of its answer to a listener. The rule must have no trigger such as {@link #once}. */
    public RequestObserver observe(Consumer<ObservedMessage> listener) {
        return observe(listener, false);
    }

    private RequestObserver observe(Consumer<ObservedMessage> listener, boolean holds) {
        context.onEnd().run();
        if (!trigger.equals(Trigger.always(trigger.seed()))) {
            throw new IllegalStateException("Cannot observe [" + this
                    + "]: an observer gets all matching requests; count them in its listener");
        }
        RequestFaultRegistry registry = context.registry();
        RequestFaultSpec spec = new RequestFaultSpec(registry.nextId(), scope, trigger, new ObserveAction(holds));
        RequestObserver observer = new RequestObserver(
                registry, spec, listener, context.reporters().get());
        registry.add(observer, spec);
        context.onObserver().accept(observer);
        return observer;
    }

    /**
     * Like {@link #observe(Consumer)}, but each request and each answer waits until the listener has returned. A fault that is declared
     * meanwhile also applies to the requests that wait.
     */
    public RequestObserver intercept(Consumer<ObservedMessage> listener) {
        return observe(listener, true);
    }

    RequestFault declare(String what, String effect, RequestAction action) {
        context.onEnd().run();
        String name = what + ": " + scope + trigger;
        RequestFaultRegistry registry = context.registry();
        FaultListener faultListener = context.faultListener();
        RequestFaultSpec spec = new RequestFaultSpec(registry.nextId(), scope, trigger, action);
        RequestFaultText text = new RequestFaultText(effect, spec);
        RequestFault fault = new RequestFault(registry, name, text, condition, faultListener);
        registry.add(fault);
        faultListener.onAction("requests", name, text.beginning());
        context.onDeclared().accept(fault);
        return fault;
    }

    /** Returns the exception of an invalid call. A test may expect it, so the rule needs no fault afterwards. */
    RuntimeException refused(RuntimeException reason) {
        context.onEnd().run();
        return reason;
    }

    /** Returns for example {@code PRODUCE from [orders-app] once}. */
    @Override
    public String toString() {
        return scope + trigger.toString();
    }
}
