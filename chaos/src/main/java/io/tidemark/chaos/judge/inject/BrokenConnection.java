package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.requests.ClientFault;
import java.util.function.Predicate;

/** The connection to a service breaks: before a request arrives, or when the service has done the work. */
final class BrokenConnection extends ServiceFault {

    static final StepFault BEFORE_WORK = new BrokenConnection(
            ClientFault.BROKEN_CONNECTION, "a broken connection at", Step::isToService, Trait.BREAKS_CONNECTIONS);
    static final StepFault AFTER_WORK = new BrokenConnection(
            ClientFault.LOSE_SERVICE_ANSWER,
            "a lost answer to",
            step -> step.role() == Role.SERVICE,
            Trait.BREAKS_CONNECTIONS,
            Trait.AT_RESPONSE);

    private BrokenConnection(ClientFault kind, String words, Predicate<Step> isPossibleAt, Trait... traits) {
        super(kind, words, false, isPossibleAt, traits);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().disconnect();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return has(Trait.AT_RESPONSE) ? "lost the answer to " + hit.request() : "lost its connection " + hit.point();
    }
}
