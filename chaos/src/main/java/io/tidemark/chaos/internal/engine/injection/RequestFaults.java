package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.injection.StepFault.Trait;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.function.Predicate;

/** The faults of single requests to Kafka, and a slow request to Kafka or to a service. */
final class RequestFaults {
    static final FaultName LOST_ANSWER =
            new FaultName("a lost answer", "lost answer", Link.TO, "the answer to the %s does not arrive");

    static final String NEEDS_PLAIN_SEND = "needs a send outside of a transaction";
    private static final String NEEDS_TRANSACTION = "needs a Kafka transaction";

    /** The first version of Produce whose clients know TRANSACTION_ABORTABLE (KIP-890). */
    private static final short ABORTABLE_PRODUCE = 11;

    /** Longer than the common timeouts of 5 and 10 seconds, and shorter than the producer's own. */
    private static final Duration DELAY = Duration.ofSeconds(12);

    private RequestFaults() {}

    /** A send outside of a transaction fails with an error that the producer does not retry. */
    static StepFault failedSend() {
        FaultName name = new FaultName("a failed", "failed", Link.NONE, "the %s fails");
        return new StepFault(ClientFault.FAILED_SEND, name, NEEDS_PLAIN_SEND, Step::isPlainSend, Trait.REFUSES)
                .beginning((hit, injector) -> hit.exchange().refuse(ErrorCode.UNKNOWN_SERVER_ERROR))
                .ending((hit, injector) -> {
                    // The producer delivers the batches behind the failed one, and no application can prevent that.
                    injector.workload.allowReplayOrder();
                    return "got an error that is not retried for " + hit.request();
                })
                .curingLoss(
                        seen -> seen.cycle().has(WorkCycle.Trait.WEAK_ACKS) ? Cure.ACKS_AND_RESULTS : Cure.CHECK_SENDS);
    }

    /** A send in a transaction fails, so that the application must abort. */
    static StepFault abortableError() {
        Predicate<Step> isSend = step -> step.isSend() && step.isInTransaction();
        FaultName name = new FaultName(
                "an aborted transaction", "aborted transaction", Link.AT, "the transaction is aborted at the %s");
        return new StepFault(ClientFault.ABORTED_TRANSACTION, name, NEEDS_TRANSACTION, isSend)
                .beginning((hit, injector) -> hit.exchange().refuse(abortableErrorOf(hit.exchange())))
                .ending((hit, injector) -> "had to abort its transaction after an error of " + hit.request())
                .curingLoss(seen -> Cure.SEEK_AFTER_ABORT);
    }

    static ErrorCode abortableErrorOf(Exchange send) {
        return send.version() >= ABORTABLE_PRODUCE ? ErrorCode.TRANSACTION_ABORTABLE : ErrorCode.INVALID_TXN_STATE;
    }

    /** The coordinator aborts a transaction just before its commit, unless the application has set a long timeout. */
    static StepFault transactionTimeout() {
        Predicate<Step> isEnd = step -> step.role() == Role.END;
        FaultName name = new FaultName(
                "a transaction timeout", "transaction timeout", Link.BEFORE, "the transaction times out before the %s");
        return new StepFault(ClientFault.ABORTED_TRANSACTION, name, NEEDS_TRANSACTION, isEnd)
                .beginning((hit, injector) -> hit.gateway().pause())
                .ending(RequestFaults::timeOut)
                .curingLoss(seen -> seen.cycle().has(Role.COMMIT) ? Cure.SEEK_WHEN_FENCED : Cure.LONGER_TIMEOUT);
    }

    private static String timeOut(TriggeredRequest hit, FaultInjector injector) {
        String id = hit.message() instanceof EndTxnRequest end ? end.transactionalId() : "";
        Gateways gateways = injector.traffic.gateways();
        if (gateways.call(() -> gateways.transactions().isLong(id))) {
            throw new CannotInject("its transaction.timeout.ms is longer than any fault");
        }
        // A real timeout does the same to the producer, but would need the clock of the whole cluster.
        injector.attempt(() -> injector.chaos.transaction(id).fence());
        return "had its transaction aborted by the coordinator " + hit.point();
    }

    /** A broker handles a request, and the connection breaks before the response. */
    static StepFault lostResponse() {
        String needs = "needs a write or a commit to Kafka";
        return new StepFault(ClientFault.LOSE_ANSWER, LOST_ANSWER, needs, Step::changesKafka, Trait.AT_RESPONSE)
                .beginning((hit, injector) -> hit.exchange().disconnect())
                .ending((hit, injector) -> "lost the answer to " + hit.request());
    }

    /** A broker refuses a request with an error after which clients send it again. Later requests may be on their way. */
    static StepFault retriableError() {
        FaultName name =
                new FaultName("a retriable error", "retriable error", Link.OF, "the %s gets a retriable error");
        return new StepFault(ClientFault.RETRIABLE_ERROR, name, NEEDS_PLAIN_SEND, Step::changesKafka)
                .at((profile, possible) -> possible.filter(Step::isPlainSend))
                .beginning((hit, injector) -> {
                    ErrorCode error = hit.step().isSend()
                            ? ErrorCode.NOT_ENOUGH_REPLICAS
                            : ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
                    hit.exchange().hold();
                    hit.exchange().refuse(error);
                })
                .ending((hit, injector) -> {
                    injector.workload.sendMore();
                    injector.waits.pause(Timing.REACTION.plus(injector.workload.latency()));
                    return "got a retriable error for " + hit.request();
                })
                .curing((seen, usual) -> seen.cycle().has(WorkCycle.Trait.NO_IDEMPOTENCE) ? Cure.IDEMPOTENCE : usual);
    }

    /** One request is slow while the others go on. If a commit overtakes it, the instance is killed before it arrives. */
    static StepFault slowRequest() {
        String needs = "needs a send, or a request to a service";
        FaultName name =
                new FaultName("one", "one", Link.SLOW, "one %s is slow, with a crash if a commit overtakes it");
        return new StepFault(ClientFault.SLOW_REQUEST, name, needs, step -> step.isOutput() || step.isToService())
                .ending(RequestFaults::awaitOvertaking)
                .curingLoss(seen -> Cure.LOWEST_OFFSET);
    }

    private static String awaitOvertaking(TriggeredRequest hit, FaultInjector injector) {
        injector.workload.sendMore();
        injector.letOthersWork(hit);
        if (injector.traffic.cycle(hit.step().stage()).commitsPeriodically()) {
            injector.waits.until(
                    Timing.COMMIT_INTERVAL,
                    () -> hit.isOvertaken() || !hit.activity().group().isPolling());
        }
        return "had to wait for " + hit.request() + injector.crashIfOvertaken(hit);
    }

    /** A broker appends a send, and responds only when the application may have stopped waiting for it. */
    static StepFault slowSend() {
        FaultName name = new FaultName("a late answer", Link.TO);
        return new StepFault(ClientFault.SLOW_SEND, name, "needs a send", Step::isSend, Trait.AT_RESPONSE)
                .ending((hit, injector) -> {
                    injector.waits.until(DELAY, injector.workload::hasEnded);
                    return "waited for " + DELAY.toSeconds() + " s for the answer to " + hit.request();
                })
                .curing((seen, usual) -> seen.damage() == Damage.DUPLICATED ? Cure.NO_RESEND : usual);
    }
}
