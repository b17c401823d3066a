package io.tidemark.chaos.strike;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.gateway.Interceptor;
import io.tidemark.chaos.strike.Step.Role;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sees all requests of the instances: learns their steps, and fires the trigger that is armed. Thread-safe. */
public final class Traffic implements Interceptor {
    private final Gateways gateways;
    private final List<String> sourceOutputs;
    private final Map<Integer, Activity> instances = new HashMap<>();
    private final Map<Integer, Learned> stages = new HashMap<>();
    private final Map<Exchange, Step> unanswered = new WeakHashMap<>();
    /** The requests at whose answers the trigger fires. */
    private final Map<Exchange, Trigger.Hit> aimedAt = new HashMap<>();

    private @Nullable Trigger trigger;
    private int fetches;

    /** @param sourceOutputs the topics that the first application writes, if it reads no topic; otherwise empty */
    public Traffic(Gateways gateways, List<String> sourceOutputs) {
        this.gateways = gateways;
        this.sourceOutputs = sourceOutputs;
    }

    /** Begins to follow an instance that starts. */
    public synchronized void watch(Gateway gateway, int stage) {
        StepReader reader = new StepReader(stage, gateways, stage == 0 ? sourceOutputs : List.of());
        instances.put(gateway.instance(), new Activity(gateway, stage, reader));
    }

    /** Begins or ends learning. Requests of the start and of error handling are no steps, since they do not come again. */
    public synchronized void learn(boolean isOn) {
        instances.values().forEach(instance -> stage(instance.stage).learn(isOn));
    }

    public synchronized Cycle cycle(int stage) {
        return stage(stage).cycle();
    }

    public synchronized boolean usesServices(int stage) {
        return stage(stage).usesServices;
    }

    public synchronized void arm(Trigger next) {
        trigger = next;
        instances.values().forEach(instance -> instance.newInput.clear());
    }

    /** On return the trigger has fired, or it never will. */
    public synchronized void disarm() {
        trigger = null;
        aimedAt.clear();
    }

    /** Returns true if no instance seems to be in the middle of a batch. */
    public synchronized boolean isAtRest() {
        return instances.values().stream()
                .allMatch(instance -> stage(instance.stage).isAtRest(instance));
    }

    public boolean hasUncommittedWork(int instance) {
        return with(instance, activity -> activity.awaitsCommit && stage(activity.stage).hasCommits);
    }

    /** Returns the instances whose JoinGroup has no answer yet. */
    public synchronized List<Integer> joining() {
        return instances.keySet().stream().filter(this::isJoining).sorted().toList();
    }

    /** Returns how often the instances have got records. */
    public synchronized int fetches() {
        return fetches;
    }

    public boolean isJoining(int instance) {
        return with(instance, activity -> activity.isJoining);
    }

    /** Returns true if an instance has closed all its Kafka clients, and has sent nothing for this time. */
    public boolean isDisconnected(int instance, Duration time) {
        Gateway gateway = with(instance, activity -> activity.gateway);
        return with(instance, activity -> activity.hasConnected && Waits.hasPassed(time, activity.exchangeNanos))
                && gateways.call(gateway::kafkaConnections) == 0;
    }

    synchronized <T> T with(int instance, Function<Activity, T> access) {
        return access.apply(Objects.requireNonNull(instances.get(instance)));
    }

    /** Holds the requests of a step for all running instances, as a slow broker or database does. */
    synchronized void slowDown(Step step) {
        instances.values().forEach(instance -> instance.slowStep = step);
    }

    /** Holds the requests of a step for one instance; with null, no further ones. */
    synchronized void slowDown(int instance, @Nullable Step step) {
        Activity activity = Objects.requireNonNull(instances.get(instance));
        activity.slowStep = step;
        activity.isHeld = false;
    }

    /** Holds no further requests of these instances, unless one of them is held already: then returns false. */
    synchronized boolean endSlowDown(List<Integer> of) {
        if (of.stream().anyMatch(instance -> with(instance, activity -> activity.isHeld))) {
            return false;
        }
        of.forEach(instance -> Objects.requireNonNull(instances.get(instance)).slowStep = null);
        return true;
    }

    Gateways gateways() {
        return gateways;
    }

    private Learned stage(int stage) {
        return stages.computeIfAbsent(stage, none -> new Learned());
    }

    @Override
    public synchronized void on(Exchange exchange) {
        Activity instance = instances.get(exchange.gateway().instance());
        if (instance == null || instance.gateway != exchange.gateway()) {
            return;
        }
        ApiKey api = exchange.apiKey();
        if (api == null) {
            stage(instance.stage).usesServices = true;
        } else {
            instance.onKafka(api, exchange);
        }
        if (exchange.isAnswered()) {
            onAnswer(instance, exchange);
            return;
        }
        for (Step step : instance.reader.steps(exchange)) {
            if (step.equals(instance.slowStep)) {
                instance.isHeld = true;
                exchange.hold();
            }
            unanswered.put(exchange, step);
            onStep(instance, step, exchange);
            instance.stepNanos = System.nanoTime();
            instance.isInBatch = instance.awaitsCommit;
        }
    }

    private void onAnswer(Activity instance, Exchange exchange) {
        Learned stage = stage(instance.stage);
        Step step = unanswered.remove(exchange);
        if (step != null && instance.onAnswer(step)) {
            stage.awaitsCommit = false;
        }
        Trigger.Hit hit = aimedAt.get(exchange);
        if (hit != null) {
            fire(exchange, hit);
            return;
        }
        List<String> fetched = instance.reader.fetched(exchange);
        if (!fetched.isEmpty()) {
            fetches++;
            instance.onFetch(fetched);
            stage.awaitsCommit = true;
            stage.membership = Collections.max(List.of(stage.membership, instance.membership));
            onStep(instance, Step.fetch(instance.stage), exchange);
        }
    }

    private void onStep(Activity instance, Step step, Exchange exchange) {
        stage(step.stage()).onStep(instance, step, isOfSource(step));
        Trigger armed = trigger;
        if (armed == null
                || !hasWork(instance, step, armed)
                || !armed.matches.test(instance.gateway.instance(), step)) {
            return;
        }
        String request = instance.reader.describe(exchange, step);
        String point = armed.isAtAnswer ? "after " + request + commitAfter(instance, step) : "before " + request;
        String transactionalId = exchange.request() instanceof EndTxnRequest end ? end.transactionalId() : "";
        Trigger.Hit hit = new Trigger.Hit(instance.gateway, request, point, transactionalId);
        if (armed.isAtAnswer && !exchange.isAnswered()) {
            aimedAt.put(exchange, hit);
        } else {
            fire(exchange, hit);
        }
    }

    private boolean isOfSource(Step step) {
        return step.stage() == 0 && !sourceOutputs.isEmpty();
    }

    private boolean hasWork(Activity instance, Step step, Trigger armed) {
        if (isOfSource(step)) {
            return armed.needsNewInput || step.role() != Role.SERVICE;
        }
        if (!armed.needsNewInput) {
            return instance.hasFetched;
        }
        // Through a table, one instance can work on the records that another has fetched.
        return step.role() == Role.COMMIT
                ? !instance.newInput.isEmpty()
                : instances.values().stream().anyMatch(any -> any.stage == step.stage() && !any.newInput.isEmpty());
    }

    private String commitAfter(Activity instance, Step step) {
        return cycle(step.stage()).steps().stream()
                .filter(later -> instance.awaitsCommit && (step.isOutput() || step.isInTransaction()))
                .filter(later -> !later.isInTransaction() && (later.role() == Role.COMMIT || later.role() == Role.END))
                .map(later -> ", before " + later.name())
                .findFirst()
                .orElse("");
    }

    private void fire(Exchange exchange, Trigger.Hit hit) {
        Trigger armed = Objects.requireNonNull(trigger);
        disarm();
        armed.fire(exchange, hit);
    }
}
