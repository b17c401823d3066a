package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Toxic;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** A service breaks the connection of every request. Logins succeed, or a pool would hide the outage by waiting. */
final class ServiceAway extends Outage {
    ServiceAway() {
        super("an outage at", false, Trait.REBALANCES, Trait.BREAKS_CONNECTIONS);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        Set<String> services = new HashSet<>();
        return super.steps(profile)
                .sorted(Comparator.comparing(Step::role))
                .filter(step -> services.add(step.target()));
    }

    @Override
    void fail(Hit hit, Nemesis nemesis) {
        hit.exchange().disconnect();
        nemesis.traffic.disturbAll(
                Toxic.before(exchange -> exchange.service().equals(hit.step().target()), Exchange::disconnect));
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        return "lost its connection at every attempt of " + hit.request() + last(hit, nemesis, Integer.MAX_VALUE);
    }
}
