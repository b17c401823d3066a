package io.tidemark.chaos.generated;

import static io.tidemark.chaos.generated.ShopLimits.PATIENCE_MS;

import io.tidemark.chaos.generated.ModelShop.Trial;
import io.tidemark.chaos.internal.engine.TrialLoop;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Fault;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver;
import io.tidemark.chaos.internal.replay.loop.ReplaySequence;
import io.tidemark.chaos.internal.time.Time;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Lets the real loop replay a shop in virtual time. The truth comes from a twin, which gets the same input and the same fault, but
 * neither the loop's restart nor its further record. After the loop has closed a run, the twin goes on as in production, and only then does
 * the oracle look. So a loop that ends a run too early, or whose restart hides a loss, does not report the truth.
 */
final class ModelStage implements ReplayDriver, Time {
    private static final Target BILLS = new Target(Target.Kind.TOPIC, Shop.BILLS);
    private static final long LONG_SILENCE_MS = 4_000;

    private final Shop shop;
    private final ModelShop tested;
    private final ModelShop twin;
    private final ModelShopBackend backend;
    private final long testDurationMs;
    private final SplittableRandom random;
    private final BlindSpot blindSpot;
    private final Outcome original;
    private final ShopOracle oracle;
    private final List<Runnable> trials = new ArrayList<>();
    private final Deque<List<Order>> portions = new ArrayDeque<>();
    private final Deque<Trial> plan = new ArrayDeque<>();
    private final Map<String, Trial> tried = new HashMap<>();
    private boolean hasPlanned;
    private Optional<Trial> trial = Optional.empty();
    private ModelView view;
    private boolean hasTwinParted;
    private boolean hasAllInput;
    private boolean isFirst;
    private long changeMs;
    private Outcome lastRead;
    private long changesAtRead = -1;

    /** What this stage cannot do with the topic of the bills. */
    private enum BlindSpot {
        NONE,
        READ,
        DISTURB
    }

    private ModelStage(Shop shop, long seed) {
        this.shop = shop;
        this.tested = new ModelShop(shop, seed);
        this.twin = new ModelShop(shop, seed);
        this.backend = tested.backend;
        this.random = new SplittableRandom(seed);
        this.blindSpot = shop.has(Shop.Action.BILL) && seed % 10 == 9
                ? Generator.oneOf(random, BlindSpot.READ, BlindSpot.DISTURB)
                : BlindSpot.NONE;
        send(shop.input());
        if (!until(Duration.ofMillis(PATIENCE_MS), () -> tested.worker.hasFinished(1))) {
            throw new IllegalStateException("The test does not end: " + shop);
        }
        testDurationMs = shop.hasTimer() ? nowMs() - tested.readyMs : 0;
        Outcome own = read();
        original = new Outcome(own.places(), List.of(), own.deadLetters(), own.unseen());
        oracle = new ShopOracle(shop, twin.finish());
        switch (blindSpot) {
            case READ -> oracle.addUnread(BILLS.toString());
            case DISTURB -> oracle.addUndisturbable(BILLS.toString());
            case NONE -> {}
        }
    }

    static ShopResult replay(long seed) {
        ModelStage stage = new ModelStage(ShopGenerator.forModel(seed), seed);
        ReplaySequence loop = new ReplaySequence(stage, stage, PATIENCE_MS, Set.of());
        TrialLoop.run(loop);
        stage.trials.forEach(Runnable::run);
        return new ShopResult(
                stage.shop, loop.complete(Guarantees.of(loop.history().orElseThrow(), Set.of())), stage.oracle.truth());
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
            // Fewer looks in a long silence save time.
            long stepMs = nowMs() - changeMs < LONG_SILENCE_MS ? ModelShop.POLL_MS : 8 * ModelShop.POLL_MS;
            long changes = backend.work + backend.writes;
            inBoth(model -> model.pass(stepMs));
            changeMs = changes == backend.work + backend.writes ? changeMs : nowMs();
        }
        return true;
    }

    private void inBoth(Consumer<ModelShop> event) {
        event.accept(tested);
        if (!hasTwinParted) {
            event.accept(twin);
        }
    }

    private void partFromTwin() {
        tested.disarm();
        hasTwinParted = true;
    }

    private void send(List<Order> orders) {
        inBoth(model -> orders.forEach(model.backend::append));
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
        Optional<Trial> nextTrial = Optional.ofNullable(plan.poll());
        nextTrial.ifPresent(next -> tried.put(next.toString(), next));
        return nextTrial.map(next -> new Fault(
                next.toString(),
                next.fault().kind().name(),
                targetOf(next.fault()),
                next.fault().kind() == ClientFault.FAILED_SEND,
                false,
                false));
    }

    /** It is the only test. */
    @Override
    public boolean hasKnownSteps() {
        return false;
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
        hasAllInput = true;
        isFirst = pace == Pace.IN_PORTIONS;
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
        start(fault);
    }

    @Override
    public void openFor(Set<Integer> input) {
        hasAllInput = false;
        portions.add(input.stream().sorted().map(shop.input()::get).toList());
        start(Optional.empty());
    }

    /** As in a real run, it is the last record of the test, or else a copy for a shop that calls no service. */
    @Override
    public boolean hasFurtherRecord() {
        return shop.input().size() > 1 || !shop.callsService();
    }

    private List<Order> inputWithFurtherRecord() {
        Order first = shop.input().get(0);
        List<Order> orders = new ArrayList<>();
        shop.input().forEach(one -> orders.add(new Order(one.id(), one.customer(), one.amount(), first.origin())));
        if (orders.size() == 1) {
            String customer = first.customer().equals("c1") ? "c2" : "c1";
            orders.add(new Order(first.id().replaceAll(".$", "9"), customer, first.amount(), first.origin()));
        }
        return orders;
    }

    @Override
    public void openWith(Further further, Optional<Fault> fault) {
        hasAllInput = false;
        List<Order> all = inputWithFurtherRecord();
        List<Order> earlier = all.subList(0, all.size() - 1);
        List<Order> last = all.subList(all.size() - 1, all.size());
        portions.addAll(
                switch (further) {
                    case AFTER_INPUT -> List.of(earlier, last);
                    case WITH_INPUT -> List.of(all);
                    case WITHOUT_INPUT -> List.of(last);
                    case ON_REQUEST -> List.of(earlier);
                });
        start(fault);
        hasTwinParted = true;
    }

    @Override
    public void sendFurtherRecord() {
        List<Order> all = inputWithFurtherRecord();
        send(all.subList(all.size() - 1, all.size()));
    }

    private void start(Optional<Fault> fault) {
        trial = fault.map(one -> tried.get(one.name()));
        hasTwinParted = false;
        changesAtRead = -1;
        long startMs = Math.max(nowMs(), twin.backend.nowMs);
        changeMs = startMs;
        inBoth(model -> {
            model.disarm();
            model.backend.undo();
            model.backend.nowMs = startMs;
            model.wasInjected = false;
            model.restart();
        });
        view = new ModelView(shop, tested, testDurationMs, () -> inBoth(ModelShop::runTimer));
    }

    @Override
    public ModelView view() {
        return view;
    }

    @Override
    public Status look() {
        return new Status(tested.isReady(), tested.wasInjected, backend.backlog(), backend.work, backend.requests);
    }

    @Override
    public void begin() {
        trial.ifPresent(next -> inBoth(model -> model.arm(next)));
    }

    @Override
    public boolean sendAndHasMore() {
        if (isFirst && shop.timer().scheduler() == Shop.Scheduler.FRAMEWORK) {
            inBoth(model -> model.worker.timer.suspend());
        }
        send(portions.remove());
        return !portions.isEmpty();
    }

    @Override
    public void endFault(BooleanSupplier isAllOut) {
        inBoth(model -> model.pass(Math.max(0, model.readyMs - model.backend.nowMs)));
    }

    @Override
    public void restart() {
        partFromTwin();
        changeMs = nowMs();
        tested.restart();
    }

    @Override
    public Outcome read() {
        if (changesAtRead != backend.work + backend.writes) {
            changesAtRead = backend.work + backend.writes;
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
        End end = new End(read(), tested.wasInjected);
        if (!hasAllInput) {
            return end;
        }
        ShopOracle.Run run = twin.finish();
        if (trial.isEmpty()) {
            oracle.addUndisturbed(run);
        } else if (end.wasInjected()) {
            boolean hasFailedSend = trial.orElseThrow().fault().kind() == ClientFault.FAILED_SEND;
            trials.add(() -> oracle.addTrial(run, hasFailedSend));
            if (hasTwinParted) {
                // A restart is a kill, so its harm counts too.
                ShopOracle.Run restarted = tested.finish();
                trials.add(() -> oracle.addTrial(restarted, hasFailedSend));
            }
        }
        return end;
    }
}
