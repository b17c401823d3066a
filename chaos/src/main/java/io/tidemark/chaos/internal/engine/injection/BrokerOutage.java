package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.injection.StepFault.Trait;
import io.tidemark.chaos.internal.engine.traffic.Retries;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.proxy.ClientTimeouts;
import io.tidemark.chaos.internal.proxy.ClientTimeouts.Timeout;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.strikes.RetriableErrors;
import io.tidemark.internal.clients.time.ClientTime;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The brokers answer the requests of a step with a retriable error, until the client gives one up. */
final class BrokerOutage implements Course {
    private static final String NEEDS = "needs a send, or a commit that the application waits for";
    private static final String HOW =
            "the default timeouts of clients take minutes. To let these pass, annotate the test with @ClientClock";

    /** Clients repeat a request within this time: the default of {@code retry.backoff.max.ms}, with its jitter. */
    private static final Duration BETWEEN_RETRIES = Duration.ofMillis(1_500);

    /** One step of the clients' clock. */
    private static final Duration STEP = Duration.ofSeconds(5);

    /** A retry may need a step for its back-off, one for new metadata, and one to be sent. */
    private static final int STEPS_BETWEEN_RETRIES = 3;

    private final FaultInjector injector;
    private final List<Timeout> timeouts;
    private final boolean isAdvanced;
    private final boolean isShortened;
    private final Retries retries = new Retries();
    private final Kind kind;

    private enum Kind {
        /** It begins in real time, so that a wait of the application for its send ends before the producer's timeout. */
        AT_SEND,
        LONG_AT_SEND,
        AT_COMMIT
    }

    private BrokerOutage(Kind kind, ApplicationProfile profile, FaultInjector injector) {
        this.kind = kind;
        this.injector = injector;
        this.isAdvanced = ClientTime.isReadByClients();
        this.timeouts = isAdvanced
                ? List.of()
                : profile.instances().stream()
                        .flatMap(instance -> injector.traffic.gateways().timeouts().of(instance).stream())
                        .toList();
        boolean isOfProducer = kind != Kind.AT_COMMIT || profile.cycle().has(Role.END);
        this.isShortened = timeouts.stream().anyMatch(one -> one.isOfProducer() == isOfProducer);
        // Only one outage is waited for in real time.
        if (kind != Kind.AT_SEND && profile.cycle().has(Role.PRODUCE) && !isShortened && !isAdvanced) {
            throw new CannotInject(HOW);
        }
        if (kind != Kind.AT_SEND) {
            timeouts.forEach(Timeout::shorten);
        }
    }

    static Stream<StepFault> faults() {
        return Stream.of(Kind.values())
                .map(kind -> fault(kind)
                        .at((profile, steps) -> steps.filter(
                                        step -> kind != Kind.AT_COMMIT || isAwaited(step, profile.cycle()))
                                .limit(1)));
    }

    private static boolean isAwaited(Step commit, WorkCycle cycle) {
        return !cycle.isPeriodic(commit) && cycle.membership() != Membership.SHARE;
    }

    private static StepFault fault(Kind kind) {
        boolean isAtSend = kind != Kind.AT_COMMIT;
        FaultName name = kind == Kind.AT_SEND
                ? new FaultName(
                        "an outage of the brokers",
                        "outage of the brokers",
                        Link.AT,
                        "the brokers refuse the %s for 10 s or more")
                : new FaultName(
                        "a long outage of the brokers",
                        "long outage of the brokers",
                        Link.AT,
                        "the brokers refuse the %s until it times out");
        return new StepFault(
                        ClientFault.BROKER_OUTAGE,
                        name,
                        NEEDS,
                        step -> isAtSend ? step.isSend() : step.role() == Role.COMMIT || step.role() == Role.END,
                        Trait.REFUSES,
                        Trait.LASTS,
                        Trait.REBALANCES)
                .running((profile, injector) -> new BrokerOutage(kind, profile, injector))
                .curingLoss(seen -> seen.cycle().has(Role.END)
                        ? Cure.SEEK_AFTER_ABORT
                        : isAtSend ? Cure.CHECK_SENDS : seen.cureOfLoss());
    }

    @Override
    public void begin(TriggeredRequest hit) {
        refuse(hit.exchange());
        retries.watch(hit.exchange());
        injector.traffic.disturbAll((exchange, steps) -> {
            if (exchange.isAnswered()) {
                return false;
            }
            // The request after the one that was given up is the first that gets through.
            boolean isOver = exchange.gateway() == hit.gateway() ? retries.isGivenUpAt(exchange) : retries.isGivenUp();
            if (!isOver && steps.contains(hit.step())) {
                refuse(exchange);
            }
            return false;
        });
    }

    private static void refuse(Exchange exchange) {
        ApiKey api = Objects.requireNonNull(exchange.apiKey());
        exchange.refuse(Objects.requireNonNull(RetriableErrors.BY_REQUEST.get(api)));
    }

    @Override
    public String end(TriggeredRequest hit) {
        // The producer delivers the batches behind one that has expired, and no application can prevent that.
        injector.workload.allowReplayOrder();
        injector.workload.sendMore();
        BooleanSupplier hasGoneOn = () -> retries.isGivenUp()
                || hit.isOvertaken()
                || hit.activity().group().hasLeft()
                || injector.traffic.of(hit.instance()) != hit.activity();
        BooleanSupplier isOver = () -> hasGoneOn.getAsBoolean() || retries.isSilentFor(BETWEEN_RETRIES);
        boolean isInRealTime = kind == Kind.AT_SEND || !(isAdvanced || isShortened);
        boolean isGivenUp = isInRealTime && injector.waits.until(Outages.LONGEST, isOver);
        boolean isHurried = !isGivenUp && (isAdvanced || isShortened);
        if (isHurried) {
            timeouts.forEach(Timeout::shorten);
            isGivenUp = isAdvanced ? advanceUntil(hasGoneOn) : injector.waits.until(Outages.LONGEST, isOver);
        }
        String crash = hit.step().isSend() ? injector.crashIfOvertaken(hit) : "";
        close();
        if (isHurried && isAdvanced) {
            advanceWhileStalled();
        }
        String errors = "got retriable errors for " + hit.request();
        if (isGivenUp) {
            return errors + " until it gave up" + (isHurried && isShortened ? ", with shortened timeouts" : "") + crash;
        }
        if (isHurried) {
            return errors + ", and was still retrying after three minutes of its time";
        }
        if (kind == Kind.AT_COMMIT) {
            injector.workload.notTried("the timeout of " + hit.request(), HOW);
        }
        return errors + " for 10 s";
    }

    private boolean advanceUntil(BooleanSupplier hasGoneOn) {
        int silentSteps = 0;
        for (long left = ClientTimeouts.OUTAGE.dividedBy(STEP); left > 0; left--) {
            int before = retries.count();
            injector.attempt(() -> injector.cluster.clock().withClients().advance(STEP));
            silentSteps = retries.count() > before ? 0 : silentSteps + 1;
            if (hasGoneOn.getAsBoolean()
                    || (silentSteps >= STEPS_BETWEEN_RETRIES
                            && !injector.waits.until(BETWEEN_RETRIES, () -> retries.count() > before))) {
                return true;
            }
        }
        return false;
    }

    /** Ends the outage. A call that has begun in it may still wait for its timeout, which would take longer than the patience. */
    private void advanceWhileStalled() {
        injector.traffic.healAll();
        Duration wait = injector.stretched(BETWEEN_RETRIES.plus(injector.workload.latency()));
        for (long left = ClientTimeouts.OUTAGE.dividedBy(STEP);
                left > 0 && !injector.waits.until(wait, injector.workload::isAllOut);
                left--) {
            injector.attempt(() -> injector.cluster.clock().withClients().advance(STEP));
            wait = Timing.REACTION.dividedBy(5);
        }
    }

    @Override
    public void close() {
        timeouts.forEach(Timeout::restore);
    }
}
