package io.tidemark.chaos.strike;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.strike.Strike.Action;
import io.tidemark.chaos.strike.Trigger.Hit;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Carries out strikes. Each one is something that a real cluster, network or machine does to an application. */
public final class Striker {
    /** The time in which a running application takes its next step. */
    public static final Duration MOMENT = Duration.ofMillis(300);
    /** Longer than the default of {@code auto.commit.interval.ms}. */
    public static final Duration COMMIT_INTERVAL = Duration.ofSeconds(6);
    /** The time that the other instances get to take over before a killed one starts again. */
    private static final Duration TAKEOVER = Duration.ofSeconds(4);

    private static final Duration LONGEST_TIMED_WAIT = Duration.ofSeconds(1);
    /** The first version of Produce whose clients know TRANSACTION_ABORTABLE (KIP-890). */
    private static final short ABORTABLE_PRODUCE = 11;

    private final Cluster cluster;
    private final Fleet fleet;
    private final Traffic traffic;
    private final Waits waits;
    private final Leaders leaders;
    private final BooleanSupplier isAllOut;
    private final GroupStrikes groups;
    private final Set<Integer> stagesKilledWhole = new HashSet<>();
    private Duration latency = Duration.ZERO;

    /** @param isAllOut returns whether the output for the input so far is complete */
    public Striker(
            Cluster cluster, Fleet fleet, Traffic traffic, Waits waits, Leaders leaders, BooleanSupplier isAllOut) {
        this.cluster = cluster;
        this.fleet = fleet;
        this.traffic = traffic;
        this.waits = waits;
        this.leaders = leaders;
        this.isAllOut = isAllOut;
        this.groups = new GroupStrikes(cluster, fleet, traffic, waits, isAllOut);
    }

    /** Sets how long the application takes for the records of a round. */
    public void expectLatency(Duration measured) {
        latency = Collections.min(List.of(measured, LONGEST_TIMED_WAIT));
    }

    /** Returns the trigger that begins a strike. */
    public Trigger prepare(Strike strike) {
        Action action = strike.action();
        if (action == Action.REBALANCE) {
            groups.letOneLeave(strike.step().stage());
        }
        Consumer<Exchange> begin =
                switch (action) {
                    case KILL_AFTER, KILL_BEFORE ->
                        exchange -> exchange.gateway().cut();
                    case KILL_DURING, KILL_AT_PERIODIC_COMMIT ->
                        exchange -> {
                            exchange.hold();
                            // Otherwise another instance could do the same work, and hide that this one drops it.
                            traffic.slowDown(strike.step());
                        };
                    case REBALANCE ->
                        exchange -> {
                            exchange.hold();
                            // Otherwise its requests to other brokers would finish a part of the batch.
                            traffic.slowDown(exchange.gateway().instance(), strike.step());
                        };
                    case KILL_TIMED -> exchange -> {};
                    case LOST_ANSWER -> Exchange::disconnect;
                    case ABORTABLE_ERROR ->
                        exchange -> exchange.refuse(
                                exchange.version() >= ABORTABLE_PRODUCE
                                        ? ErrorCode.TRANSACTION_ABORTABLE
                                        : ErrorCode.INVALID_TXN_STATE);
                    case FENCED_PRODUCER, ZOMBIE, LEADER_CHANGE ->
                        exchange -> exchange.gateway().pause();
                };
        return new Trigger(
                (instance, step) -> step.equals(strike.step()),
                action == Action.KILL_AFTER || action == Action.LOST_ANSWER,
                true,
                begin);
    }

    /**
     * Completes a strike whose trigger has fired. Killed instances may still be down on return.
     *
     * @param sendMore sends further input, which shows where the application continues
     * @return what has happened, for the report
     */
    public String strike(Strike strike, Hit hit, Runnable sendMore) {
        String instance = "instance " + hit.gateway().instance() + " ";
        if (strike.action().isKill()) {
            return instance + kill(strike, hit, sendMore);
        }
        String done = instance
                + switch (strike.action()) {
                    case LOST_ANSWER -> "lost the answer to " + hit.request();
                    case ABORTABLE_ERROR -> "had to abort its transaction after an error of " + hit.request();
                    case FENCED_PRODUCER -> {
                        // A timeout does the same to the producer, but would need the clock of the whole cluster.
                        cluster.transactions().fence(hit.transactionalId());
                        yield "had its transaction aborted by the coordinator " + hit.point();
                    }
                    case REBALANCE -> groups.rebalance(strike.step(), hit);
                    case ZOMBIE -> groups.expire(strike.step(), hit, sendMore);
                    default -> "met new leaders of " + leaders.move() + " " + hit.point();
                };
        fleet.note(done);
        traffic.gateways().call(() -> {
            hit.gateway().resume();
            return "";
        });
        if (strike.action() == Action.ZOMBIE) {
            groups.awaitZombie(hit.gateway().instance());
        }
        sendMore.run();
        return done;
    }

    /** Undoes what a strike has changed in the cluster. */
    public void cleanUp() {
        leaders.moveBack();
    }

    private String kill(Strike strike, Hit hit, Runnable sendMore) {
        int victim = hit.gateway().instance();
        int stage = strike.step().stage();
        String point = hit.point();
        if (strike.action() == Action.KILL_TIMED) {
            Duration delay = latency.multipliedBy(strike.variant() + 1L).dividedBy(Plan.TIMED_KILLS + 2L);
            Waits.pause(delay);
            point = delay.toMillis() + " ms after FETCH";
            fleet.kill(victim, point, () -> traffic.hasUncommittedWork(victim) || !isAllOut.getAsBoolean());
            sendMore.run();
        } else {
            if (strike.action() == Action.KILL_DURING || strike.action() == Action.KILL_AT_PERIODIC_COMMIT) {
                point = "while " + hit.request() + " was delayed" + letOtherThreadsWork(strike, victim);
            }
            // Before the others take over, so that one poll has both redelivered and new records.
            sendMore.run();
            fleet.kill(victim, point, () -> true);
        }
        List<Integer> others = groups.others(stage, victim);
        if (!others.isEmpty() && (stagesKilledWhole.add(stage) || !traffic.endSlowDown(others))) {
            others.forEach(other -> fleet.kill(other, "", () -> false));
            fleet.start(victim);
            point += ", and the other instances with it";
        }
        if (!others.isEmpty() && traffic.cycle(stage).membership() != Cycle.Membership.NONE) {
            waits.until(TAKEOVER, isAllOut);
        }
        return "killed " + point;
    }

    private String letOtherThreadsWork(Strike strike, int victim) {
        int before = traffic.with(victim, activity -> activity.commits);
        BooleanSupplier hasCommitted = () -> traffic.with(victim, activity -> activity.commits) > before;
        if (strike.action() == Action.KILL_AT_PERIODIC_COMMIT) {
            waits.until(COMMIT_INTERVAL, hasCommitted);
        } else {
            Waits.pause(MOMENT.plus(latency));
            waits.until(
                    LONGEST_TIMED_WAIT,
                    () -> traffic.with(victim, activity -> Waits.hasPassed(MOMENT, activity.stepNanos)));
        }
        return hasCommitted.getAsBoolean() ? " and a commit had overtaken it" : "";
    }
}
