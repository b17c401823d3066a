package io.tidemark.chaos.internal.engine.injection;

import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.NEEDS_FURTHER_INPUT;
import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.REFUSES;
import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.RESPONDS_WITH_ERROR;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.traffic.InstanceActivity;
import io.tidemark.chaos.internal.engine.traffic.RequestDisturbance;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.requests.ClientFault;
import java.util.function.Consumer;

/** One instance has all partitions and falls behind, so that a poll has records of several. Its first request fails. */
final class Backlogs {
    private static final FaultName NAME = new FaultName("an error in a backlog", Link.AT);

    private Backlogs() {}

    static StepFault errorOfService() {
        return of(
                ServiceFaults.of(
                        ClientFault.SERVICE_ERROR,
                        NAME,
                        Step::isToService,
                        REFUSES,
                        RESPONDS_WITH_ERROR,
                        NEEDS_FURTHER_INPUT),
                Exchange::fail);
    }

    static StepFault failedSend() {
        return of(
                new StepFault(
                        ClientFault.FAILED_SEND,
                        NAME,
                        RequestFaults.NEEDS_PLAIN_SEND,
                        Step::isPlainSend,
                        REFUSES,
                        NEEDS_FURTHER_INPUT),
                send -> send.refuse(ErrorCode.UNKNOWN_SERVER_ERROR));
    }

    private static StepFault of(StepFault fault, Consumer<Exchange> fail) {
        return fault.at((profile, possible) -> {
                    boolean showsItsPolls =
                            profile.isInGroup() && profile.cycle().has(WorkCycle.Trait.COMMITS_PROMPTLY);
                    return possible.filter(Step::isOutput).limit(showsItsPolls ? 1 : 0);
                })
                .preparing(Backlogs::leaveOneInstance)
                .beginning((hit, injector) -> buildBacklog(hit, injector, fail))
                .ending(Backlogs::failInBacklog)
                .curingLoss(seen -> Cure.SEEK_EACH_PARTITION);
    }

    private static void leaveOneInstance(ApplicationProfile profile, FaultInjector injector) {
        profile.instances().stream().skip(1).forEach(injector.instances::leave);
        injector.workload.sendMore();
        injector.waits.until(
                injector.stretched(Timing.REBALANCE),
                () -> injector.workload.isAllOut() && injector.traffic.isAtRest());
        InstanceActivity instance = injector.traffic.of(profile.instances().getFirst());
        instance.forgetInput();
        injector.traffic.gateways().run(injector.prefetches::begin);
        instance.disturb((exchange, steps) -> {
            if (!instance.newInput().isEmpty()) {
                injector.prefetches.hold(exchange);
            }
            return false;
        });
    }

    private static void buildBacklog(TriggeredRequest hit, FaultInjector injector, Consumer<Exchange> fail) {
        hit.exchange().hold();
        hit.activity().disturb((exchange, steps) -> {
            injector.prefetches.hold(exchange);
            return hit.isOvertaken()
                    && hit.activity().disturbedRequests() == 0
                    && RequestDisturbance.at(hit.step(), fail).apply(exchange, steps);
        });
    }

    private static String failInBacklog(TriggeredRequest hit, FaultInjector injector) {
        if (hit.step().isSend()) {
            injector.workload.allowReplayOrder();
        }
        injector.workload.sendMore();
        injector.traffic.gateways().run(injector.prefetches::release);
        injector.waits.pause(Timing.MOMENT);
        injector.traffic.gateways().run(hit.gateway()::resume);
        injector.waits.until(
                injector.stretched(Timing.REBALANCE),
                () -> hit.activity().disturbedRequests() > 0 || injector.workload.isAllOut());
        if (hit.activity().heal() == 0) {
            throw new CannotInject("the application worked off its backlog before a request could be made to fail");
        }
        // The other instances stay away until it has gone on, since a rebalance would deliver dropped records again.
        injector.workload.sendMore();
        injector.letOthersWork(hit);
        return "had fallen behind in all partitions, and got an error for " + hit.request();
    }
}
