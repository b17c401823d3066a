package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.requests.ClientFault;

/** A service answers one request with an error, and does not do its work. */
final class ServiceError extends ServiceFault {
    ServiceError() {
        super(ClientFault.SERVICE_ERROR, "an error of", true, Step::isToService, Trait.IN_MID_BATCH);
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().fail();
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return "got an error for " + hit.request();
    }
}
