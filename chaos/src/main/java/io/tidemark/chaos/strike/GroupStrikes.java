package io.tidemark.chaos.strike;

import io.tidemark.Cluster;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.strike.Cycle.Membership;
import io.tidemark.chaos.strike.Trigger.Hit;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The strikes at the membership of an instance in its group: rebalances and zombies. */
final class GroupStrikes {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStrikes.class);
    /** The longest wait for a group. It is below the transaction timeout of Kafka Streams. */
    private static final Duration REBALANCE = Duration.ofSeconds(8);

    private static final Duration REACTION = Duration.ofMillis(100);

    private final Cluster cluster;
    private final Fleet fleet;
    private final Traffic traffic;
    private final Waits waits;
    private final BooleanSupplier isAllOut;
    private int absent;

    GroupStrikes(Cluster cluster, Fleet fleet, Traffic traffic, Waits waits, BooleanSupplier isAllOut) {
        this.cluster = cluster;
        this.fleet = fleet;
        this.traffic = traffic;
        this.waits = waits;
        this.isAllOut = isAllOut;
    }

    List<Integer> others(int stage, int instance) {
        return fleet.instancesOf(stage).stream()
                .filter(other -> other != instance)
                .toList();
    }

    /** Stops one of several instances. If another waits to join, that ends its wait. */
    void letOneLeave(int stage) {
        List<Integer> all = fleet.instancesOf(stage);
        if (all.size() > 1) {
            absent = Collections.min(all, Comparator.comparing(traffic::isJoining));
            fleet.leave(absent);
        }
    }

    /** Lets a member join while a request of the instance is held, and returns when the instance knows of it. */
    String rebalance(Step step, Hit hit) {
        int instance = hit.gateway().instance();
        boolean isAlone = others(step.stage(), instance).isEmpty();
        if (!isAlone) {
            fleet.start(absent);
            waits.until(REBALANCE, () -> traffic.with(absent, activity -> activity.membership != Membership.NONE));
        }
        int heartbeats = traffic.with(instance, activity -> {
            // A member that has left again shows only in the answer to a heartbeat.
            activity.mustRejoin = isAlone;
            return activity.heartbeats;
        });
        boolean hasLearned = waits.until(
                REBALANCE,
                () -> traffic.with(instance, activity -> activity.heartbeats > heartbeats || activity.isJoining));
        Waits.pause(REACTION);
        traffic.slowDown(instance, null);
        return (isAlone ? "saw a member join and leave" : "saw instance " + absent + " leave and join")
                + (hasLearned ? " during " : ", but only after ")
                + hit.request();
    }

    /** Ends the session of a paused instance, and lets the others do its work. */
    String expire(Step step, Hit hit, Runnable sendMore) {
        Gateway zombie = hit.gateway();
        List<Integer> others = others(step.stage(), zombie.instance());
        Set<String> partitions = traffic.with(zombie.instance(), activity -> Set.copyOf(activity.newInput));
        others.forEach(other -> traffic.with(other, activity -> activity.newInput.removeAll(partitions)));
        if (traffic.cycle(step.stage()).membership() == Membership.SHARE) {
            expireLocks(zombie);
        }
        waits.until(REBALANCE, traffic.gateways().call(zombie::expireMembers)::isDone);
        String done = "came back as a zombie " + hit.point()
                + (step.role() == Step.Role.COMMIT ? ", too late to commit" : "");
        if (others.isEmpty()) {
            return done;
        }
        sendMore.run();
        // The output may stay incomplete: the zombie can hold a lock in a database, or an open transaction.
        boolean isTakenOver = waits.until(REBALANCE, () -> {
            Duration quiet = isAllOut.getAsBoolean() ? REACTION : Striker.MOMENT.multipliedBy(2);
            Predicate<Activity> hasTakenOver =
                    activity -> (partitions.isEmpty() || !Collections.disjoint(activity.newInput, partitions))
                            && Waits.hasPassed(quiet, activity.stepNanos);
            return others.stream().anyMatch(other -> traffic.with(other, hasTakenOver::test));
        });
        return done
                + (isTakenOver ? ", when another instance had taken over" : ", but no other instance had taken over");
    }

    private void expireLocks(Gateway zombie) {
        try {
            traffic.gateways().call(zombie::groups).forEach(cluster.groups()::expireLocks);
        } catch (UnsupportedOperationException | IllegalArgumentException e) {
            LOG.debug("The locks of instance {} last until they time out: {}", zombie.instance(), e.getMessage());
        }
    }

    /** Gives a zombie time to finish its batch. The output may be complete without it. */
    void awaitZombie(int instance) {
        Waits.pause(REACTION);
        waits.until(
                Striker.MOMENT,
                () -> traffic.with(instance, activity -> Waits.hasPassed(REACTION, activity.stepNanos)));
        // Its batch may end without a commit.
        traffic.with(instance, activity -> activity.isInBatch = false);
    }
}
