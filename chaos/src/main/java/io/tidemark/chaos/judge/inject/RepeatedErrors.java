package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Toxic;

/** A service answers every request of one step with an error, while the other steps work. */
final class RepeatedErrors extends Outage {
    /** More than the 10 attempts of Spring's default error handler. */
    private static final int ERRORS = 12;

    RepeatedErrors() {
        super("repeated errors of", true, Trait.REBALANCES);
    }

    @Override
    void fail(Hit hit, Nemesis nemesis) {
        hit.exchange().fail();
        nemesis.traffic.disturbAll(Toxic.at(hit.step(), Exchange::fail));
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return "got errors for " + hit.request() + last(hit, nemesis, ERRORS);
    }
}
