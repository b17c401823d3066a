package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Activity;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Toxic;
import io.tidemark.requests.ClientFault;
import java.util.stream.Stream;

/** One instance has all partitions and falls behind, so that a poll has records of several. Its first request fails. */
final class ErrorInBacklog extends ServiceFault {
    ErrorInBacklog() {
        super(
                ClientFault.SERVICE_ERROR,
                "an error in a backlog at",
                true,
                Step::isToService,
                Trait.NEEDS_FURTHER_INPUT);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        boolean showsItsPolls = profile.isInGroup() && profile.cycle().has(Cycle.Trait.COMMITS_PROMPTLY);
        return super.steps(profile).filter(Step::isOutput).limit(showsItsPolls ? 1 : 0);
    }

    @Override
    public void prepare(Profile profile, Nemesis nemesis) {
        profile.instances().stream().skip(1).forEach(nemesis.instances::leave);
        nemesis.workload.sendMore();
        nemesis.waits.until(
                nemesis.stretched(Timing.REBALANCE), () -> nemesis.workload.isAllOut() && nemesis.traffic.isAtRest());
        Activity instance = nemesis.traffic.of(profile.instances().get(0));
        instance.forgetInput();
        nemesis.traffic.gateways().run(nemesis.prefetches::begin);
        instance.disturb((exchange, steps) -> {
            if (!instance.newInput().isEmpty()) {
                nemesis.prefetches.hold(exchange);
            }
            return false;
        });
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().hold();
        hit.activity().disturb((exchange, steps) -> {
            nemesis.prefetches.hold(exchange);
            return hit.isOvertaken()
                    && hit.activity().disturbedRequests() == 0
                    && Toxic.at(hit.step(), Exchange::fail).apply(exchange, steps);
        });
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        nemesis.workload.sendMore();
        nemesis.traffic.gateways().run(nemesis.prefetches::release);
        nemesis.waits.pause(Timing.MOMENT);
        nemesis.traffic.gateways().run(hit.gateway()::resume);
        nemesis.waits.until(
                nemesis.stretched(Timing.REBALANCE),
                () -> hit.activity().disturbedRequests() > 0 || nemesis.workload.isAllOut());
        if (hit.activity().heal() == 0) {
            throw new CannotInject("the application worked off its backlog before a request could be made to fail");
        }
        // The other instances stay away until it has gone on, since a rebalance would deliver dropped records again.
        nemesis.workload.sendMore();
        nemesis.letOthersWork(hit);
        return "had fallen behind in all partitions, and got an error for "
                + hit.step().name();
    }

    @Override
    Cure cureOfLoss(Symptoms seen) {
        return Cure.SEEK_EACH_PARTITION;
    }
}
