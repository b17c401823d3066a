package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.strike.Coverage;
import io.tidemark.chaos.strike.Leaders;
import io.tidemark.chaos.strike.Plan;
import io.tidemark.chaos.strike.Strike;
import io.tidemark.chaos.strike.Striker;
import io.tidemark.chaos.strike.Traffic;
import io.tidemark.chaos.strike.Trigger;
import io.tidemark.chaos.strike.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Lets the application work undisturbed to learn its steps, and then plays one round for each strike: sends a few
 * records, strikes while they are processed, sends more, and checks the output. So a finding has one cause.
 */
final class Rounds {
    private static final int RECORDS = 10;
    private static final int KEYS = 5;
    /** The most records with which the steps are learned. */
    private static final int MOST_TO_LEARN = 40;
    /** How often records are sent for a step that only some records cause. */
    private static final int MOST_TRIES = 4;

    private final ExactlyOnce settings;
    private final SeededInput input;
    private final Instances instances;
    private final Traffic traffic;
    private final Backlog backlog;
    private final Waits waits;
    private final Coverage coverage;
    private final Plan plan;
    private final Striker striker;
    private boolean isBroken;

    Rounds(
            ExactlyOnce settings,
            SeededInput input,
            Instances instances,
            Traffic traffic,
            Backlog backlog,
            Waits waits,
            Coverage coverage) {
        this.settings = settings;
        this.input = input;
        this.instances = instances;
        this.traffic = traffic;
        this.backlog = backlog;
        this.waits = waits;
        this.coverage = coverage;
        Leaders leaders = new Leaders(
                settings.cluster,
                Stream.concat(settings.outputs.stream(), settings.inputs.stream())
                        .toList());
        this.plan = new Plan(traffic::cycle, instances, settings.kills, settings.hasDisturbances, leaders.canMove());
        this.striker = new Striker(settings.cluster, instances, traffic, waits, leaders, () -> backlog.size() == 0);
    }

    /** Plays the rounds. Returns false if they have ended because output stays missing. */
    boolean play() {
        boolean isComplete = learn();
        check("");
        while (isComplete) {
            Optional<Strike> next = plan.next(isBroken);
            if (next.isEmpty() && !isBroken && !settings.group.isEmpty() && plan.mayLackPeriodicCommit()) {
                waits.doing("waiting for a periodic commit");
                waits.until(Striker.COMMIT_INTERVAL, () -> !plan.mayLackPeriodicCommit());
                next = plan.next(false);
            }
            if (next.isEmpty()) {
                break;
            }
            isComplete = play(next.get());
        }
        if (settings.isTransactional) {
            plan.suspicions().forEach(coverage::suspect);
        }
        plan.reportRest(coverage, isBroken);
        return isComplete;
    }

    private boolean learn() {
        waits.doing("waiting for the first outputs");
        input.sendAborted(input.keys(KEYS, KEYS));
        input.sendTogether(input.keys(RECORDS, RECORDS));
        if (!backlog.awaitEmpty()) {
            return false;
        }
        waits.doing("learning the steps of the application");
        traffic.learn(true);
        input.send(MOST_TO_LEARN);
        if (!backlog.awaitEmpty()) {
            return false;
        }
        input.sendTogether(input.keys(RECORDS, KEYS));
        long sentNanos = System.nanoTime();
        boolean isComplete = backlog.awaitEmptyOr(() -> false);
        Duration latency = Duration.ofNanos(System.nanoTime() - sentNanos);
        backlog.expectLatency(latency);
        striker.expectLatency(latency);
        isComplete = isComplete && backlog.awaitEmpty();
        traffic.learn(false);
        return isComplete;
    }

    private boolean play(Strike strike) {
        waits.doing(plan.progress() + ", " + plan.describe(strike));
        int restarts = instances.restarts();
        List<String> keys = input.keys(RECORDS, KEYS);
        Trigger trigger = striker.prepare(strike);
        boolean isComplete = aim(strike, trigger, keys);
        Optional<Trigger.Hit> hit = trigger.hit();
        if (hit.isEmpty()) {
            plan.missed(strike);
            coverage.notTried(plan.describe(strike), "the application did not come to this step again");
            instances.startAll();
            isComplete = isComplete && backlog.awaitEmpty();
            check("");
            return isComplete;
        }
        String done = instances.disturb(
                hit.get().gateway().instance(), () -> striker.strike(strike, hit.get(), () -> input.sendBehind(keys)));
        instances.startAll();
        isComplete = backlog.awaitEmpty();
        striker.cleanUp();
        done += instances.restarts() > restarts ? "; then restarted, because output had stopped" : "";
        coverage.tried(done);
        check(done);
        return isComplete;
    }

    /** Sends records until the application comes to the step. Returns false if output stays missing. */
    private boolean aim(Strike strike, Trigger trigger, List<String> keys) {
        boolean isRare = traffic.cycle(strike.step().stage()).isPeriodic(strike.step());
        BooleanSupplier isHit = () -> trigger.hit().isPresent();
        // An instance that has left for a rebalance may have work that no other one can do.
        Duration absence = settings.patience.dividedBy(4);
        long startNanos = System.nanoTime();
        BooleanSupplier isOver = () -> isHit.getAsBoolean()
                || (strike.action() == Strike.Action.REBALANCE && Waits.hasPassed(absence, startNanos));
        traffic.arm(trigger);
        try {
            for (int tries = 0; tries < (isRare ? 1 : MOST_TRIES) && !isOver.getAsBoolean(); tries++) {
                input.sendTogether(tries == 0 ? keys : input.keys(RECORDS, RECORDS));
                trigger.await(Striker.MOMENT);
                if (!backlog.awaitEmptyOr(isOver)) {
                    return false;
                }
                trigger.await(isRare ? Striker.COMMIT_INTERVAL : Striker.MOMENT);
            }
            return true;
        } finally {
            traffic.disarm();
        }
    }

    private void check(String cause) {
        for (Finding finding : backlog.findings()) {
            isBroken = true;
            coverage.blame(finding.number(), cause);
        }
    }
}
