package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.GroupActivity;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Toxic;
import io.tidemark.chaos.judge.report.Damage;
import java.util.stream.Stream;

/** A rebalance comes right after a fetch, while an application that collects records has not begun to write them. */
final class NewMemberAfterFetch extends NewMember {
    NewMemberAfterFetch() {
        super("a new member after", Step::isFetch);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        Cycle cycle = profile.cycle();
        return cycle.has(Cycle.Trait.BUFFERS) || cycle.outputs().findAny().isEmpty()
                ? super.steps(profile)
                : Stream.empty();
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().hold();
        hit.activity().disturb(Toxic.before(GroupActivity::isHeartbeat, Exchange::hold));
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        String joined = letJoin(hit, nemesis);
        nemesis.waits.until(
                Timing.REBALANCE,
                () -> hit.activity().disturbedRequests() > 0
                        || hit.activity().group().isJoining());
        nemesis.traffic.gateways().run(() -> hit.gateway().resume(hit.exchange()));
        nemesis.waits.pause(Timing.REACTION.dividedBy(3));
        return joined + " right after " + hit.request();
    }

    @Override
    Cure choose(Symptoms seen) {
        return seen.damage() == Damage.REORDERED ? Cure.HANDLE_REVOCATION : super.choose(seen);
    }
}
