package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.traffic.Request;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.proxy.BackOffClock;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.errors.ClusterException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Injects the faults of one run, one at a time, and gives them their means. */
public final class FaultInjector {
    final Cluster cluster;
    final Chaos chaos;
    final Leaders leaders;
    final Instances instances;
    final Traffic traffic;
    final Time waits;
    final Workload workload;
    final Prefetches prefetches;

    /** The stages whose instances were all killed at once. */
    final Set<Integer> killedWhole = new HashSet<>();

    final Reactions reactions = new Reactions();
    private volatile Optional<Course> course = Optional.empty();

    public FaultInjector(Cluster cluster, Instances instances, Traffic traffic, Time waits, Workload workload) {
        this.cluster = cluster;
        this.chaos = Chaos.on(cluster);
        this.leaders = new Leaders(cluster);
        this.instances = instances;
        this.traffic = traffic;
        this.waits = waits;
        this.workload = workload;
        this.prefetches = new Prefetches(traffic.gateways());
    }

    /** Runs before the records of a trial are sent. Returns its result if it cannot be injected. */
    public Optional<TrialResult> prepare(Trial trial, ApplicationProfile profile) {
        try {
            trial.fault().prepare(profile, this);
            return Optional.empty();
        } catch (CannotInject e) {
            return Optional.of(trial.result(false, TrialResult.Outcome.COULD_NOT_RUN, String.valueOf(e.getMessage())));
        }
    }

    void open(Course next) {
        course = Optional.of(next);
    }

    Course course() {
        return course.orElseThrow();
    }

    /** Says that the first records of the trial have been sent. */
    public void onInput() {
        course.ifPresent(Course::onInput);
    }

    /** Returns true if the preparation of the trial keeps a running instance out of its group. */
    public boolean keepsAway() {
        return instances.running().stream()
                .anyMatch(started -> traffic.of(started.instance()).group().isAway());
    }

    /** Undoes what the preparation of a trial has changed. */
    public void endTrial() {
        course.ifPresent(Course::close);
        course = Optional.empty();
    }

    /**
     * Arms a trigger that begins the fault of a trial.
     *
     * @param onBegun is called on the loop
     */
    public Trigger arm(Trial trial, Consumer<TriggeredRequest> onBegun) {
        StepFault fault = trial.fault();
        Request wanted = trial.request();
        boolean skipsOne = fault.has(StepFault.Trait.IN_MID_BATCH)
                && !workload.isSingle()
                && traffic.cycle(trial.step().stage()).repeated().contains(trial.step());
        Set<Gateway> passedOnce = new HashSet<>();
        Trigger trigger = new Trigger(
                (exchange, step, request) -> wanted != null
                        ? request != null && request.repeats(wanted)
                        : step.equals(trial.step())
                                && fault.canBeginAt(exchange)
                                && !traffic.of(exchange.gateway().instance())
                                        .group()
                                        .isAway()
                                && !(skipsOne && passedOnce.add(exchange.gateway())),
                fault.has(StepFault.Trait.AT_RESPONSE),
                wanted == null ? Trigger.Needs.NEW_INPUT : Trigger.Needs.NOTHING,
                hit -> {
                    traffic.journal().onFault(hit.instance(), trial.name(), trial.shortName());
                    fault.begin(hit, this);
                    onBegun.accept(hit);
                });
        traffic.arm(trigger);
        return trigger;
    }

    /** Ends a fault that has begun, and returns what has happened. Instances may still be down on return. */
    public TrialResult end(Trial trial, TriggeredRequest hit, boolean isAtOutput) {
        try {
            return trial.result(
                    isAtOutput,
                    TrialResult.Outcome.SURVIVED,
                    "instance " + hit.instance() + " " + trial.fault().end(hit, this));
        } catch (CannotInject e) {
            return trial.result(isAtOutput, TrialResult.Outcome.COULD_NOT_RUN, String.valueOf(e.getMessage()));
        } finally {
            try {
                traffic.healAll();
            } finally {
                traffic.gateways().backOffs().ifPresent(BackOffClock::endOutage);
                chaos.heal();
            }
        }
    }

    /** Gives partitions back to the leaders that they had before a fault. */
    public void restoreLeaders() {
        leaders.restore();
    }

    /** Changes the cluster. Its backend may refuse that, or a fault that the test has left active may prevent it. */
    void attempt(Runnable change) {
        try {
            change.run();
        } catch (ClusterException | IllegalStateException | UnsupportedOperationException e) {
            cluster.requireNoHalt();
            throw new CannotInject(e);
        }
    }

    Set<String> groupsOf(TriggeredRequest hit) {
        return traffic.gateways().call(hit.gateway()::groups);
    }

    /** Returns a time for which a fault waits for the application, longer for a slow one. */
    Duration stretched(Duration time) {
        return time.plus(workload.slowness().multipliedBy(2));
    }

    /** Gives the other threads of an instance time to finish what they can. */
    void letOthersWork(TriggeredRequest hit) {
        waits.pause(Timing.MOMENT.plus(workload.latency()));
        waits.until(workload.slowness(), hit::isOvertaken);
        waits.until(Duration.ofSeconds(1), () -> hit.activity().isQuietFor(Timing.MOMENT));
    }

    /** Kills an instance that has committed in spite of an unfinished request, and returns the words for that. */
    String crashIfOvertaken(TriggeredRequest hit) {
        return hit.isOvertaken() && instances.crash(hit.instance()) ? ", committed meanwhile, and was killed" : "";
    }
}
