package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Cycle;
import io.tidemark.chaos.judge.observe.Cycle.Membership;
import io.tidemark.chaos.judge.observe.GroupActivity;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Toxic;
import io.tidemark.requests.ClientFault;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A member joins the group in the middle of a batch, while all requests of that step are delayed. */
class NewMember extends StepFault {
    NewMember() {
        this("a new member during", Step::isOutput);
    }

    NewMember(String words, Predicate<Step> isPossibleAt) {
        super(
                ClientFault.NEW_MEMBER,
                words,
                "needs a classic group, or another group with 2 instances",
                isPossibleAt,
                Trait.REBALANCES);
    }

    @Override
    public Stream<Step> steps(Profile profile) {
        boolean isPossible =
                profile.cycle().membership() == Membership.CLASSIC || (profile.isInGroup() && profile.hasPeers());
        return super.steps(profile).limit(isPossible ? 1 : 0);
    }

    /** Stops one of several instances, so that it can join again. */
    @Override
    public void prepare(Profile profile, Nemesis nemesis) {
        if (profile.hasPeers()) {
            nemesis.instances.leave(
                    Collections.min(profile.instances(), Comparator.comparing(nemesis.traffic::isJoining)));
        }
    }

    @Override
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().hold();
        // Otherwise its requests to other brokers would finish a part of the batch.
        hit.activity().disturb(Toxic.at(hit.step(), Exchange::hold));
    }

    @Override
    String end(Hit hit, Nemesis nemesis) {
        String joined = letJoin(hit, nemesis);
        GroupActivity group = hit.activity().group();
        int heartbeats = group.heartbeats();
        boolean hasLearned =
                nemesis.waits.until(Timing.REBALANCE, () -> group.heartbeats() > heartbeats || group.isJoining());
        nemesis.waits.pause(Timing.REACTION);
        return joined + (hasLearned ? " during " : ", but only after ") + hit.request();
    }

    static String letJoin(Hit hit, Nemesis nemesis) {
        List<Integer> peers = nemesis.instances.peersOf(hit.instance());
        if (peers.isEmpty()) {
            if (hit.activity().group().membership() != Membership.CLASSIC) {
                throw new CannotInject("with one instance, this fault needs a classic group. Run 2 instances");
            }
            hit.activity().group().askToRejoin();
            return "saw a member join and leave";
        }
        peers.forEach(nemesis.instances::start);
        nemesis.waits.until(Timing.REBALANCE, () -> peers.stream()
                .allMatch(peer -> nemesis.traffic.of(peer).group().membership() != Membership.NONE));
        return "saw another instance leave and join";
    }

    @Override
    Cure choose(Symptoms seen) {
        Cure usual = super.choose(seen);
        // With the right offsets in the transaction, only a record that was kept over the rebalance comes out twice.
        boolean keepsRecords = usual == Cure.NEXT_OFFSET && seen.cycle().has(Cycle.Trait.COMMITS_NEXT_OFFSET);
        return seen.isLoss() || keepsRecords ? Cure.HANDLE_REVOCATION : usual;
    }
}
