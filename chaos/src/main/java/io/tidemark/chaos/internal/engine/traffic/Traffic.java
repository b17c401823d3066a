package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.chaos.internal.proxy.Interceptor;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Sees all requests of the instances: learns their steps, and fires the trigger that is armed. Thread-safe. */
public final class Traffic implements Interceptor {
    private final Gateways gateways;
    private final WorkFilter focus;
    private final TopicTraffic topics;
    private final Map<Integer, InstanceActivity> instances = new HashMap<>();
    private final Map<Integer, LearnedSteps> stages;
    private final Map<Exchange, Step> unanswered = new WeakHashMap<>();
    private final UnknownProtocolSteps numbering;

    private final Groups groups = new Groups();
    private final Journal journal = new Journal();
    private final Deliveries deliveries = new Deliveries();
    private final StuckProducers stuckProducers = new StuckProducers();
    private final StartupRequests starts = new StartupRequests();
    private final ServiceTraffic services = new ServiceTraffic(starts);
    private final Map<Step, Integer> answered = new HashMap<>();
    private final Map<Request.Kind, Integer> byKind = new HashMap<>();
    private final Map<String, Integer> byService = new HashMap<>();
    /** The requests at whose answers the trigger fires. */
    private final Map<Exchange, TriggeredRequest> aimedAt = new HashMap<>();

    private @Nullable Trigger trigger;
    private int fetches;
    private boolean tellsTransactionsApart;

    public Traffic(Gateways gateways, WorkFilter focus) {
        this(gateways, focus, new HashMap<>(), new UnknownProtocolSteps());
    }

    /** Goes on with the steps that were learned behind other gateways, which have been closed. */
    public Traffic(Gateways gateways, Traffic earlier) {
        this(gateways, earlier.focus, earlier.stages, earlier.numbering);
    }

    private Traffic(
            Gateways gateways, WorkFilter focus, Map<Integer, LearnedSteps> stages, UnknownProtocolSteps numbering) {
        this.stages = stages;
        this.numbering = numbering;
        this.gateways = gateways;
        this.focus = focus;
        this.topics = new TopicTraffic(gateways, starts);
    }

    /**
     * Lets the commit of a transaction with other topics be a further step. With little input, a fault at {@code END_TXN} meets only the
     * first transaction, and an application may have one in Kafka Streams and another in a listener.
     */
    public synchronized void tellTransactionsApart() {
        tellsTransactionsApart = true;
    }

    /** Begins to follow an instance that starts. */
    public synchronized void watch(Gateway gateway, int stage) {
        StepReader reader = new StepReader(stage, gateways, stage == 0 ? focus : WorkFilter.ALL, numbering);
        instances.put(
                gateway.instance(), new InstanceActivity(gateway, stage, reader, groups.watch(gateway.instance())));
    }

    /** Begins or ends learning. Requests of the start and of error handling are no steps, since they do not come again. */
    public synchronized void learn(boolean isOn) {
        instances.values().forEach(instance -> stage(instance.stage).learn(isOn));
    }

    public synchronized WorkCycle cycle(int stage) {
        return stage(stage).cycle(topics);
    }

    /** Returns the short names of the steps that are known so far. */
    public synchronized StepNames names() {
        return StepNames.of(stages.keySet().stream().sorted().map(this::cycle).toList());
    }

    /**
     * Returns the trace of a record through the instances.
     *
     * @param trial the trial after which its output was wrong; may be empty
     */
    public List<Moment> traceOf(String partition, long offset, String trial) {
        return journal.traceOf(partition, offset, trial, names());
    }

    public synchronized boolean usesServices(int stage) {
        return stage(stage).usesServices;
    }

    /** Returns true if any application has changed something in another service than Kafka. */
    public synchronized boolean changesServices() {
        return stages.values().stream().anyMatch(stage -> stage.changesServices);
    }

    public synchronized boolean changesServices(int stage) {
        return stage(stage).changesServices;
    }

    public UnknownProtocolSteps numbering() {
        return numbering;
    }

    public TopicTraffic topics() {
        return topics;
    }

    public ServiceTraffic services() {
        return services;
    }

    public StartupRequests starts() {
        return starts;
    }

    public Gateways gateways() {
        return gateways;
    }

    /** Returns what an instance has done since its last start. */
    public synchronized InstanceActivity of(int instance) {
        return Objects.requireNonNull(instances.get(instance));
    }

    public synchronized void arm(Trigger next) {
        trigger = next;
        instances.values().forEach(InstanceActivity::forgetInput);
        instances.values().forEach(InstanceActivity::forgetOpenRequests);
    }

    /** On return the trigger has fired, or it never will. */
    public synchronized void disarm() {
        trigger = null;
        aimedAt.clear();
    }

    /** Sets a disturbance for all running instances. Those that start later do not have it. */
    public synchronized void disturbAll(RequestDisturbance disturbance) {
        instances.values().forEach(instance -> instance.disturb(disturbance));
    }

    /** Removes all toxics, and delivers what was held. */
    public void healAll() {
        gateways.run(this::healAllOnLoop);
    }

    public synchronized void healAllOnLoop() {
        List<InstanceActivity> present = instances.values().stream()
                .filter(instance -> !instance.group().isAway())
                .toList();
        present.forEach(InstanceActivity::heal);
        present.forEach(instance -> instance.gateway.resume());
    }

    /** Returns true if no instance seems to be in the middle of a batch. */
    public synchronized boolean isAtRest() {
        return instances.values().stream()
                .allMatch(instance -> stage(instance.stage).isAtRest(instance));
    }

    public Groups groups() {
        return groups;
    }

    public Deliveries deliveries() {
        return deliveries;
    }

    public StuckProducers stuckProducers() {
        return stuckProducers;
    }

    public Journal journal() {
        return journal;
    }

    public synchronized boolean hasUncommittedWork(int instance) {
        return of(instance).awaitsCommit() && stage(of(instance).stage).hasCommits;
    }

    /** Returns the instances whose JoinGroup has no answer yet. */
    public synchronized List<Integer> joining() {
        return instances.keySet().stream().filter(this::isJoining).sorted().toList();
    }

    /** Returns how often the instances have got records. */
    public synchronized int fetches() {
        return fetches;
    }

    /** Returns how often each write to a topic or a service was answered. */
    public synchronized Map<Step, Integer> answeredOutputs() {
        return Map.copyOf(answered);
    }

    public boolean isJoining(int instance) {
        return of(instance).group().isJoining();
    }

    /** Returns true if an instance has closed all its Kafka clients, and has sent nothing for this time. */
    public boolean isDisconnected(int instance, Duration time) {
        InstanceActivity activity = of(instance);
        return activity.group().isSilentFor(time) && gateways.call(activity.gateway::kafkaConnections) == 0;
    }

    /** Returns when an instance has closed the last of the consumers that read its input; empty if one is open. */
    public OptionalLong consumersClosedNanos(int instance) {
        InstanceActivity activity = of(instance);
        Set<String> consumers = activity.group().consumers();
        boolean hasLeft = activity.group().hasLeft();
        return gateways.call(() -> activity.gateway.closedNanos(consumers::contains, hasLeft));
    }

    /** Returns true if an instance that commits its offsets has begun a batch, and has not committed it. */
    public synchronized boolean isInBatch(int instance) {
        return hasUncommittedWork(instance) && of(instance).isInBatch();
    }

    private LearnedSteps stage(int stage) {
        return stages.computeIfAbsent(stage, none -> new LearnedSteps());
    }

    @Override
    public synchronized void on(Exchange exchange) {
        InstanceActivity instance = instances.get(exchange.gateway().instance());
        StartupRequests.Sender sender = instance == null || instance.gateway != exchange.gateway()
                ? starts.unknownSender()
                : starts.senderOf(instance);
        topics.onRequest(exchange, sender);
        if (exchange.apiKey() == null) {
            services.on(exchange, sender);
        }
        if (instance == null || instance.gateway != exchange.gateway()) {
            return;
        }
        instance.onExchange(exchange);
        if (exchange.isAnswered()) {
            observe(instance, exchange, false);
            instance.applyToxic(exchange, List.of());
            onAnswer(instance, exchange);
        } else {
            onRequest(instance, exchange);
        }
    }

    private void onRequest(InstanceActivity instance, Exchange exchange) {
        Request.Kind kind = instance.reader.kind(exchange);
        Request request = kind == null ? null : numbered(kind, exchange);
        List<Step> steps = instance.reader.steps(exchange);
        observe(instance, exchange, !instance.reader.isIdle());
        journal.onRequest(exchange, steps);
        if (journal.commitsNextOffset(exchange)) {
            stage(instance.stage).onNextOffset();
        }
        deliveries.onRequest(exchange);
        instance.applyToxic(exchange, steps);
        for (Step step : steps) {
            unanswered.put(exchange, step);
            onStep(instance, step, exchange, request);
            instance.onRequest(step);
        }
        instance.reader
                .topicOfCommit(exchange)
                .filter(topic -> tellsTransactionsApart && stage(instance.stage).isFurtherTransaction(topic))
                .map(topic -> new Step(instance.stage, Role.END, new Action.FurtherCommit(topic), "", false))
                .ifPresent(step -> onStep(instance, step, exchange, request));
        if (request != null && steps.isEmpty() && trigger != null && trigger.needs == Trigger.Needs.NOTHING) {
            offer(instance, otherStep(instance.stage, exchange), exchange, request);
        }
    }

    /** Returns a step for a request that does none of the application's work. */
    private Step otherStep(int stage, Exchange exchange) {
        ApiKey api = exchange.apiKey();
        if (api != null) {
            return Step.toKafka(stage, Role.OTHER, api);
        }
        Action action = exchange.statement().isEmpty()
                ? new Action.Numbered(byService.getOrDefault(exchange.service(), 1))
                : new Action.Statement(exchange.statement());
        return new Step(stage, Role.SERVICE, action, exchange.service(), false);
    }

    private Request numbered(Request.Kind kind, Exchange exchange) {
        if (exchange.apiKey() == null) {
            String name = new Action.Numbered(byService.merge(exchange.service(), 1, Integer::sum))
                            .fullName(exchange.service())
                    + (exchange.statement().isEmpty() ? "" : " (" + Statements.shortened(exchange.statement()) + ")");
            return new Request(kind, byKind.merge(kind, 1, Integer::sum), name);
        }
        int number = exchange.clientId().startsWith(focus.clientId()) ? byKind.merge(kind, 1, Integer::sum) : 0;
        return new Request(kind, number, exchange.apiKey() + " " + number + kind.statement());
    }

    private void observe(InstanceActivity instance, Exchange exchange, boolean isProgress) {
        ApiKey api = exchange.apiKey();
        if (api == null) {
            stage(instance.stage).usesServices = true;
        } else {
            groups.on(instance.group(), api, exchange, isProgress);
            stuckProducers.on(exchange);
            stage(instance.stage).onKafka(exchange.request());
        }
    }

    private void onAnswer(InstanceActivity instance, Exchange exchange) {
        LearnedSteps stage = stage(instance.stage);
        Step step = unanswered.remove(exchange);
        journal.onAnswer(exchange);
        if (step != null && step.isOutput()) {
            answered.merge(step, 1, Integer::sum);
        }
        if (step != null && instance.onAnswer(step)) {
            stage.awaitsCommit = false;
        }
        TriggeredRequest hit = aimedAt.get(exchange);
        if (hit != null) {
            fire(hit);
            return;
        }
        List<Journal.Delivery> fetched = instance.reader.fetched(exchange);
        if (!fetched.isEmpty()) {
            fetches++;
            exchange.gateway().activity().onDelivery();
            starts.onFetch(instance.stage);
            fetched.forEach(delivery -> journal.onDelivery(exchange.gateway().instance(), delivery));
            fetched.forEach(delivery -> deliveries.onDelivery(exchange, delivery));
            instance.onFetch(fetched.stream().map(Journal.Delivery::partition).toList());
            stage.awaitsCommit = true;
            stage.membership =
                    Collections.max(List.of(stage.membership, instance.group().membership()));
            onStep(instance, Step.toKafka(instance.stage, Role.FETCH, ApiKey.FETCH), exchange, null);
        }
    }

    private void onStep(InstanceActivity instance, Step step, Exchange exchange, @Nullable Request request) {
        stage(step.stage()).onStep(instance, step, exchange, isOfSource(step));
        offer(instance, step, exchange, request);
    }

    private void offer(InstanceActivity instance, Step step, Exchange exchange, @Nullable Request numbered) {
        Trigger armed = trigger;
        if (armed == null || !hasWork(instance, step, armed.needs) || !armed.match.test(exchange, step, numbered)) {
            return;
        }
        String request = names().inInstance(step);
        String point = armed.isAtAnswer ? "after " + request + commitAfter(instance, step) : "before " + request;
        TriggeredRequest hit = TriggeredRequest.of(instance, step, exchange, request, point);
        if (armed.isAtAnswer && !exchange.isAnswered()) {
            aimedAt.put(exchange, hit);
        } else {
            fire(hit);
        }
    }

    private boolean isOfSource(Step step) {
        return step.stage() == 0 && focus.isSource();
    }

    private boolean hasWork(InstanceActivity instance, Step step, Trigger.Needs needs) {
        if (needs == Trigger.Needs.NOTHING) {
            return true;
        }
        if (isOfSource(step)) {
            return needs == Trigger.Needs.NEW_INPUT || !step.isToService();
        }
        if (needs == Trigger.Needs.INPUT) {
            return instance.hasFetched();
        }
        // Through a table, one instance can work on the records that another has fetched.
        return step.role() == Role.COMMIT
                ? !instance.newInput().isEmpty()
                : instances.values().stream()
                        .anyMatch(any ->
                                any.stage == step.stage() && !any.newInput().isEmpty());
    }

    private String commitAfter(InstanceActivity instance, Step step) {
        return cycle(step.stage()).steps().stream()
                .filter(later -> instance.awaitsCommit() && (step.isOutput() || step.isInTransaction()))
                .filter(later -> !later.isInTransaction() && (later.role() == Role.COMMIT || later.role() == Role.END))
                .map(later -> ", before " + later.shortName())
                .findFirst()
                .orElse("");
    }

    private void fire(TriggeredRequest hit) {
        Trigger armed = Objects.requireNonNull(trigger);
        disarm();
        armed.fire(hit);
    }
}
