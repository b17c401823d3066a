package io.tidemark.chaos.strike;

import io.tidemark.chaos.strike.Cycle.Membership;
import io.tidemark.chaos.strike.Step.Role;
import io.tidemark.chaos.strike.Strike.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the strikes from the steps of the application, whatever the seed. The plan grows if a step shows only later, as a
 * periodic commit does.
 */
public final class Plan {
    static final int TIMED_KILLS = 3;

    private final IntFunction<Cycle> cycles;
    private final Fleet fleet;
    private final OptionalInt kills;
    private final boolean hasDisturbances;
    private final boolean canMoveLeaders;
    private final List<Strike> begun = new ArrayList<>();
    private final Set<Strike> missed = new HashSet<>();

    /** @param kills the number of kills; empty for one at each point */
    public Plan(
            IntFunction<Cycle> cycles,
            Fleet fleet,
            OptionalInt kills,
            boolean hasDisturbances,
            boolean canMoveLeaders) {
        this.cycles = cycles;
        this.fleet = fleet;
        this.kills = kills;
        this.hasDisturbances = hasDisturbances;
        this.canMoveLeaders = canMoveLeaders;
    }

    /**
     * Returns the next strike; empty at the end.
     *
     * @param isBroken true if there is a finding: then only kills remain whose number the test has set
     */
    public Optional<Strike> next(boolean isBroken) {
        Optional<Strike> next = remaining().stream()
                .filter(strike -> !isBroken || (strike.action().isKill() && kills.isPresent()))
                .findFirst();
        next.ifPresent(begun::add);
        return next;
    }

    /** Records that the application did not come to the step of a strike. */
    public void missed(Strike strike) {
        missed.add(strike);
    }

    /** Returns true if an application may commit by a timer that has not run out yet. A classic rebalance shows that too. */
    public boolean mayLackPeriodicCommit() {
        return stages().map(cycles::apply)
                .anyMatch(cycle -> cycle.with(Role.FETCH).findAny().isPresent()
                        && cycle.with(Role.COMMIT).findAny().isEmpty()
                        && !(hasDisturbances && cycle.membership() == Membership.CLASSIC));
    }

    public String progress() {
        return "round " + begun.size() + " of " + (begun.size() + remaining().size());
    }

    public String describe(Strike strike) {
        return strike + of(strike.step().stage());
    }

    private String of(int stage) {
        return fleet.stages() == 1 ? "" : " in application " + (stage + 1);
    }

    public List<String> suspicions() {
        return stages().flatMap(stage -> cycles.apply(stage).suspects().stream())
                .map(step -> step.name() + of(step.stage()) + " is outside of any Kafka transaction")
                .toList();
    }

    private Stream<Integer> stages() {
        return IntStream.range(0, fleet.stages()).filter(fleet::canKill).boxed();
    }

    private List<Strike> remaining() {
        List<Strike> all = new ArrayList<>(
                disturbances((what, why) -> {}).filter(this::isOpen).toList());
        // A kill is what harms steps that take effect apart. With one transaction, errors are the likelier cause.
        all.addAll(suspicions().isEmpty() ? all.size() : 0, remainingKills());
        return all;
    }

    private boolean isOpen(Strike strike) {
        return !begun.contains(strike) && isReachable(strike);
    }

    private boolean isReachable(Strike strike) {
        return !missed.contains(strike)
                && !(cycles.apply(strike.step().stage()).isPeriodic(strike.step())
                        && missed.stream().anyMatch(other -> other.step().equals(strike.step())));
    }

    private List<Strike> remainingKills() {
        List<Strike> points = stages().flatMap(this::kills)
                .filter(this::isReachable)
                .sorted(Comparator.comparingInt(strike -> Collections.frequency(begun, strike)))
                .toList();
        if (kills.isEmpty() || points.isEmpty()) {
            return points.stream().filter(this::isOpen).toList();
        }
        long done = begun.stream()
                .filter(strike -> strike.action().isKill() && !missed.contains(strike))
                .count();
        return IntStream.range(0, kills.getAsInt() - (int) done)
                .mapToObj(i -> points.get(i % points.size()))
                .toList();
    }

    /** Returns the kills of a stage, the most telling ones first. */
    private Stream<Strike> kills(int stage) {
        Cycle cycle = cycles.apply(stage);
        List<Strike> all = new ArrayList<>();
        add(
                all,
                Action.KILL_AFTER,
                cycle.steps().stream()
                        .filter(step -> step.role() != Role.FETCH)
                        .sorted(Comparator.comparing(Step::isInTransaction)
                                .thenComparing(step -> step.role() == Role.END)));
        add(all, Action.KILL_BEFORE, cycle.with(Role.COMMIT).filter(step -> !step.isInTransaction()));
        add(all, Action.KILL_DURING, firstOutput(cycle));
        add(all, Action.KILL_DURING, cycle.with(Role.SERVICE).limit(1));
        add(all, Action.KILL_DURING, cycle.with(Role.PRODUCE).filter(step -> !step.isInTransaction()));
        if (cycle.steps().stream().anyMatch(cycle::isPeriodic)) {
            add(all, Action.KILL_AT_PERIODIC_COMMIT, firstOutput(cycle));
        }
        if (fleet.hasHiddenWrites(stage)) {
            cycle.with(Role.FETCH).forEach(fetch -> IntStream.range(0, TIMED_KILLS)
                    .forEach(variant -> all.add(new Strike(Action.KILL_TIMED, fetch, variant))));
        }
        return all.stream().distinct();
    }

    private Stream<Strike> disturbances(BiConsumer<String, String> leftOut) {
        if (!hasDisturbances) {
            leftOut.accept("disturbances", "withoutDisturbances()");
            return Stream.empty();
        }
        return stages().flatMap(
                        stage -> disturbances(stage, (what, why) -> leftOut.accept(what + of(stage), why)).stream());
    }

    private List<Strike> disturbances(int stage, BiConsumer<String, String> leftOut) {
        Cycle cycle = cycles.apply(stage);
        List<Strike> all = new ArrayList<>();
        if (!add(all, Action.ABORTABLE_ERROR, cycle.with(Role.PRODUCE).filter(Step::isInTransaction))) {
            leftOut.accept("an aborted transaction", "it writes in no Kafka transaction");
        }
        if (!add(
                all,
                Action.LOST_ANSWER,
                Stream.of(Role.PRODUCE, Role.COMMIT, Role.END).flatMap(cycle::with))) {
            leftOut.accept("a lost answer", "it writes nothing to Kafka");
        }
        if (cycle.membership() == Membership.NONE) {
            leftOut.accept("a rebalance, a zombie, a refused commit", "it is in no consumer group");
        } else {
            addForGroup(all, cycle, fleet.instancesOf(stage).size() > 1, leftOut);
        }
        if (canMoveLeaders) {
            add(all, Action.LEADER_CHANGE, atWork(cycle));
        } else {
            leftOut.accept("a leader change", "needs topics with 2 replicas in sync");
        }
        add(all, Action.FENCED_PRODUCER, cycle.with(Role.END));
        // Strikes that wait for a heartbeat come apart, so that the others fill the time in between.
        all.sort(Comparator.comparing(
                strike -> strike.action() == Action.ZOMBIE || strike.action() == Action.FENCED_PRODUCER));
        return all;
    }

    private static void addForGroup(
            List<Strike> all, Cycle cycle, boolean hasOthers, BiConsumer<String, String> leftOut) {
        if (hasOthers || cycle.membership() == Membership.CLASSIC) {
            add(all, Action.REBALANCE, atWork(cycle));
        } else {
            leftOut.accept("a member that joins and leaves", "needs 2 instances with this group protocol");
        }
        if (!add(all, Action.ZOMBIE, cycle.with(Role.COMMIT))) {
            leftOut.accept("a refused commit", "no commit to Kafka was seen");
            add(all, Action.ZOMBIE, atWork(cycle));
        } else if (hasOthers) {
            add(
                    all,
                    Action.ZOMBIE,
                    cycle.suspects().stream().filter(Step::isOutput).limit(1));
        }
        if (!hasOthers) {
            leftOut.accept("another instance that takes over", "needs 2 instances");
        }
    }

    private static Stream<Step> firstOutput(Cycle cycle) {
        return cycle.steps().stream().filter(Step::isOutput).limit(1);
    }

    /** Returns the best step at which the application has records that it has not finished. */
    private static Stream<Step> atWork(Cycle cycle) {
        return Stream.concat(firstOutput(cycle), cycle.with(Role.FETCH)).limit(1);
    }

    private static boolean add(List<Strike> all, Action action, Stream<Step> steps) {
        return all.addAll(steps.map(step -> new Strike(action, step)).toList());
    }

    /** Reports what was not tried, and why. */
    public void reportRest(Coverage coverage, boolean isBroken) {
        if (isBroken) {
            coverage.notTried("further kills and disturbances", "the output was wrong or incomplete already");
            return;
        }
        Stream.concat(stages().flatMap(this::kills), disturbances(coverage::notTried))
                .filter(strike -> !begun.contains(strike))
                .forEach(strike -> coverage.notTried(
                        describe(strike),
                        isReachable(strike) ? "kills(" + kills.orElse(0) + ")" : "this step is too rare"));
        for (int stage = 0; stage < fleet.stages(); stage++) {
            if (cycles.apply(stage).steps().isEmpty()) {
                coverage.notTried("kills" + of(stage), "it does not work through instance.bootstrapServers()");
            } else if (fleet.hasHiddenWrites(stage)) {
                coverage.notTried(
                        (fleet.canKill(stage) ? "a kill at each write to the sink" : "kills and disturbances")
                                + of(stage),
                        "it does not reach its sink through instance.jdbcUrl() or instance.addressOf()");
            } else if (cycles.apply(stage).isCutShort()) {
                coverage.notTried("kills at further requests" + of(stage), "it has too many different ones");
            }
        }
    }
}
