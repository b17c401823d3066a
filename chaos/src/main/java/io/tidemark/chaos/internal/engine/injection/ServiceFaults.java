package io.tidemark.chaos.internal.engine.injection;

import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.AT_RESPONSE;
import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.BREAKS_CONNECTIONS;
import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.IN_MID_BATCH;
import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.REFUSES;
import static io.tidemark.chaos.internal.engine.injection.StepFault.Trait.RESPONDS_WITH_ERROR;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.internal.engine.injection.FaultName.Link;
import io.tidemark.chaos.internal.engine.injection.StepFault.Trait;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.requests.ClientFault;
import java.util.List;
import java.util.function.Predicate;

/** The faults of requests to another service than Kafka. */
final class ServiceFaults {
    private ServiceFaults() {}

    static StepFault of(ClientFault kind, FaultName name, Predicate<Step> isPossibleAt, Trait... traits) {
        String needs = "needs a service behind instance.jdbcUrl() or instance.addressOf()"
                + (List.of(traits).contains(RESPONDS_WITH_ERROR) ? ", with a known protocol and without TLS" : "");
        return new StepFault(kind, name, needs, isPossibleAt, traits).curingLoss(seen -> Cure.RETRY_AFTER_ERROR);
    }

    /** A service responds to one request with an error, and does not do its work. */
    static StepFault error() {
        FaultName name = new FaultName("an error", "error", Link.OF, "the %s gets an error");
        return of(ClientFault.SERVICE_ERROR, name, Step::isToService, REFUSES, RESPONDS_WITH_ERROR, IN_MID_BATCH)
                .beginning((hit, injector) -> hit.exchange().fail())
                .ending((hit, injector) -> "got an error for " + hit.request());
    }

    /** The connection breaks before a request arrives. */
    static StepFault brokenConnection() {
        FaultName name =
                new FaultName("a broken connection", "broken connection", Link.AT, "the connection breaks at the %s");
        return of(ClientFault.BROKEN_CONNECTION, name, Step::isToService, REFUSES, BREAKS_CONNECTIONS)
                .beginning((hit, injector) -> hit.exchange().disconnect())
                .ending((hit, injector) -> "lost its connection " + hit.point());
    }

    /** The connection breaks when the service has done the work. */
    static StepFault lostResponse() {
        return of(
                        ClientFault.LOSE_SERVICE_ANSWER,
                        RequestFaults.LOST_ANSWER,
                        ServiceFaults::isChange,
                        BREAKS_CONNECTIONS,
                        AT_RESPONSE)
                .beginning((hit, injector) -> hit.exchange().disconnect())
                .ending((hit, injector) -> "lost the answer to " + hit.request());
    }

    private static boolean isChange(Step step) {
        return step.role() == Role.SERVICE;
    }

    /** A service fails until the application sends the record to a retry or dead letter topic, and that send fails too. */
    static StepFault failedDeadLetter() {
        FaultName name = new FaultName(
                "a failed dead letter after errors",
                "failed dead letter after errors",
                Link.OF,
                "the %s keeps failing, and the send of the dead letter fails too");
        return of(ClientFault.FAILED_SEND, name, ServiceFaults::isChange, REFUSES, Trait.LASTS)
                .at((profile, possible) ->
                        possible.limit(profile.cycle().has(WorkCycle.Trait.SENDS_AFTER_ERRORS) ? 1 : 0))
                .beginning(ServiceFaults::failUntilUnusualSend)
                .ending(ServiceFaults::awaitUnusualSend)
                .curingLoss(seen -> Cure.AWAIT_DEAD_LETTER);
    }

    private static void failUntilUnusualSend(TriggeredRequest hit, FaultInjector injector) {
        List<Step> usual = injector.traffic.cycle(hit.step().stage()).steps();
        hit.exchange().fail();
        hit.activity().disturb((exchange, steps) -> {
            if (steps.contains(hit.step())) {
                exchange.fail();
            } else if (steps.stream().anyMatch(step -> step.isPlainSend() && !usual.contains(step))) {
                exchange.refuse(ErrorCode.UNKNOWN_SERVER_ERROR);
                hit.activity().heal();
                return true;
            }
            return false;
        });
    }

    private static String awaitUnusualSend(TriggeredRequest hit, FaultInjector injector) {
        injector.waits.until(
                injector.stretched(Outages.LONGEST), () -> hit.activity().disturbedRequests() > 0);
        return "got errors for " + hit.request()
                + (hit.activity().heal() > 0
                        ? ", and then for the send that was to set the record aside"
                        : ", and set no record aside");
    }
}
