package io.tidemark.chaos.generated;

import io.tidemark.chaos.engine.TrialLoop;
import io.tidemark.chaos.judge.exact.Guarantees;
import io.tidemark.chaos.judge.exact.Outcome;
import io.tidemark.chaos.judge.exact.ReplayHistory.Fault;
import io.tidemark.chaos.judge.exact.Target;
import io.tidemark.chaos.replay.loop.ReplayDriver;
import io.tidemark.chaos.replay.loop.ReplaySequence;
import io.tidemark.chaos.time.Time;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Lets the real loop replay a shop in virtual time. After the loop has closed a run, the shop goes on for a while, and only then does
 * the oracle look. So a loop that ends a run too early does not report the truth.
 */
final class ModelStage implements ReplayDriver, Time {
    private static final long PATIENCE_MS = 60_000;
    private static final long LOOK_MS = 50;
    private static final long START_MS = 400;

    /** Longer than all delays of a shop together. */
    private static final long AFTERMATH_MS = 40_000;

    private static final ModelNetwork.Fault KILL_BEFORE_COMMIT = new ModelNetwork.Fault(
            ClientFault.KILL, new ModelNetwork.Step("OFFSET_COMMIT", ModelNetwork.Peer.GROUP), false);
    private static final Target BILLS = new Target(Target.Kind.TOPIC, Shop.BILLS);

    private final Shop shop;
    private final ModelShopBackend backend;
    private final SplittableRandom random;
    private final BlindSpot blindSpot;
    private final Outcome original;
    private final ShopOracle oracle;
    private final List<Runnable> trials = new ArrayList<>();
    private final Deque<List<Order>> portions = new ArrayDeque<>();
    private final Deque<Trial> plan = new ArrayDeque<>();
    private boolean hasPlanned;
    private Optional<Trial> trial = Optional.empty();
    private ShopWorker worker;
    private long readyMs;
    private long nextStepMs;
    private boolean isAwaitingFault;
    private boolean wasInjected;
    private boolean hasAllInput;
    private Outcome lastRead;
    private long requestsAtRead = -1;

    /** What this stage cannot do with the topic of the bills. */
    private enum BlindSpot {
        NONE,
        READ,
        DISTURB
    }

    /** @param endsInKill true if the shop is also killed before its next commit, so that one run can have a loss and a repeat */
    private record Trial(ModelNetwork.Fault fault, int requestsBefore, boolean endsInKill) {}

    private ModelStage(Shop shop, long seed) {
        this.shop = shop;
        this.backend = new ModelShopBackend(shop, seed);
        this.random = new SplittableRandom(seed);
        this.blindSpot = shop.has(Shop.Action.BILL) && seed % 10 == 9
                ? Generator.oneOf(random, BlindSpot.READ, BlindSpot.DISTURB)
                : BlindSpot.NONE;
        restart();
        backend.log.addAll(shop.input());
        pass(AFTERMATH_MS);
        Outcome own = read();
        original = new Outcome(own.places(), List.of(), own.deadLetters(), own.unseen());
        oracle = new ShopOracle(shop, backend.takeRun());
        switch (blindSpot) {
            case READ -> oracle.addUnread(BILLS.toString());
            case DISTURB -> oracle.addUndisturbable(BILLS.toString());
            case NONE -> {}
        }
    }

    static ShopOracle.Result replay(long seed) {
        ModelStage stage = new ModelStage(ShopGenerator.shop(seed, 4), seed);
        ReplaySequence loop = new ReplaySequence(stage, stage, PATIENCE_MS, Set.of());
        TrialLoop.run(loop);
        stage.trials.forEach(Runnable::run);
        return new ShopOracle.Result(Guarantees.of(loop.history().orElseThrow(), Set.of()), stage.oracle);
    }

    @Override
    public long nowMs() {
        return backend.nowMs;
    }

    @Override
    public boolean until(Duration most, BooleanSupplier condition) {
        long startMs = nowMs();
        while (!condition.getAsBoolean()) {
            if (hasPassed(most, startMs)) {
                return false;
            }
            pass(LOOK_MS);
        }
        return true;
    }

    private void pass(long timeMs) {
        long endMs = backend.nowMs + timeMs;
        while (nextStepMs <= endMs) {
            backend.nowMs = Math.max(backend.nowMs, nextStepMs);
            try {
                long pauseMs = worker.step();
                nextStepMs = backend.nowMs + (pauseMs > 0 ? pauseMs : worker.hasOrders() ? 1 : LOOK_MS);
            } catch (ModelNetwork.Killed e) {
                restart();
            }
            if (isAwaitingFault && !backend.network.isArmed()) {
                isAwaitingFault = false;
                wasInjected = true;
                if (trial.orElseThrow().endsInKill()) {
                    backend.network.arm(KILL_BEFORE_COMMIT, 0);
                }
            }
        }
        backend.nowMs = endMs;
    }

    @Override
    public Outcome original() {
        return original;
    }

    @Override
    public Optional<Fault> nextFault() {
        if (!hasPlanned) {
            hasPlanned = true;
            for (ModelNetwork.Fault fault : backend.network.faults()) {
                if (blindSpot != BlindSpot.DISTURB || !targetOf(fault).equals(Shop.BILLS)) {
                    int requestsBefore = random.nextInt(shop.input().size());
                    if (requestsBefore > 0) {
                        plan.add(new Trial(fault, requestsBefore, mayAddKill()));
                    }
                    plan.add(new Trial(fault, 0, false));
                }
            }
        }
        trial = Optional.ofNullable(plan.poll());
        return trial.map(next -> new Fault(
                next.toString(),
                next.fault().kind().name(),
                targetOf(next.fault()),
                next.fault().kind() == ClientFault.FAILED_SEND));
    }

    /** A dead letter explains any value of a total that its record adds to, so a total that a kill has changed too would be misjudged. */
    private boolean mayAddKill() {
        return shop.handling() != Shop.Handling.DEAD_LETTER && random.nextBoolean();
    }

    /** The name of a step begins with its topic or its service. */
    private static String targetOf(ModelNetwork.Fault fault) {
        String step = fault.step().name();
        return step.substring(0, Math.max(0, step.indexOf(' ')));
    }

    @Override
    public void open(Pace pace, Optional<Fault> fault) {
        trial = trial.filter(planned -> fault.isPresent());
        hasAllInput = true;
        wasInjected = false;
        switch (pace) {
            case AT_ONCE -> portions.add(shop.input());
            case IN_PORTIONS -> shop.input().forEach(order -> portions.add(List.of(order)));
            case BY_PARTITION ->
                portions.addAll(shop.input().stream()
                        .collect(Collectors.groupingBy(
                                order -> order.origin().partition(),
                                () -> new TreeMap<Integer, List<Order>>(Comparator.reverseOrder()),
                                Collectors.toList()))
                        .values());
        }
        restart();
    }

    @Override
    public void openFor(Set<Integer> input) {
        trial = Optional.empty();
        hasAllInput = false;
        wasInjected = false;
        portions.add(input.stream().sorted().map(shop.input()::get).toList());
        restart();
    }

    @Override
    public Status look() {
        return new Status(backend.nowMs >= readyMs, wasInjected, backend.backlog(), backend.work, backend.requests);
    }

    @Override
    public void begin() {
        isAwaitingFault = trial.isPresent();
        trial.ifPresent(next -> backend.network.arm(next.fault(), next.requestsBefore()));
    }

    @Override
    public boolean sendAndHasMore() {
        backend.log.addAll(portions.remove());
        return !portions.isEmpty();
    }

    @Override
    public void endFault(BooleanSupplier isAllOut) {
        pass(Math.max(0, readyMs - backend.nowMs));
    }

    @Override
    public void restart() {
        worker = new ShopWorker(shop, backend);
        backend.rewind();
        readyMs = backend.nowMs + START_MS;
        nextStepMs = readyMs;
        requestsAtRead = -1;
    }

    @Override
    public Outcome read() {
        if (requestsAtRead != backend.network.requests()) {
            requestsAtRead = backend.network.requests();
            Outcome all = backend.outcome();
            lastRead = blindSpot != BlindSpot.READ
                    ? all
                    : new Outcome(
                            all.places().stream()
                                    .filter(place -> !Target.of(place).equals(BILLS))
                                    .toList(),
                            all.requests(),
                            all.deadLetters(),
                            Map.of(BILLS, "it cannot be read"));
        }
        return lastRead;
    }

    @Override
    public End close() {
        End end = new End(read(), wasInjected);
        isAwaitingFault = false;
        backend.network.disarm();
        pass(AFTERMATH_MS);
        ShopOracle.Run run = backend.takeRun();
        if (trial.isEmpty() && hasAllInput) {
            oracle.addUndisturbed(run);
        } else if (end.wasInjected()) {
            boolean hasFailedSend = trial.orElseThrow().fault().kind() == ClientFault.FAILED_SEND;
            trials.add(() -> oracle.addTrial(run, hasFailedSend));
        }
        return end;
    }
}
