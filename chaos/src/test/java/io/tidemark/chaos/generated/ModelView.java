package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Shop.Scheduler;
import io.tidemark.chaos.replay.loop.ApplicationView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Shows of one run of a model what the threads, the scheduler and the requests of a real application would. */
final class ModelView implements ApplicationView {
    private static final long A_WHILE_MS = 2_000;

    private final Shop shop;
    private final ModelShop model;
    private final ModelShopBackend backend;
    private final long testDurationMs;
    private final Runnable earlyRun;
    private final Runnable beforeCopies;
    private List<Order> copies = List.of();
    private long longestPeriodMs = Long.MAX_VALUE;
    private int earlierRuns;
    private long earlyRunMs;

    ModelView(Shop shop, ModelShop model, long testDurationMs, Runnable earlyRun, Runnable beforeCopies) {
        this.shop = shop;
        this.model = model;
        this.backend = model.backend;
        this.testDurationMs = testDurationMs;
        this.earlyRun = earlyRun;
        this.beforeCopies = beforeCopies;
    }

    @Override
    public boolean shows(Sign sign) {
        Scheduler scheduler = shop.timer().scheduler();
        return switch (sign) {
            case RESTS -> scheduler == Scheduler.FRAMEWORK && model.waitsForRecords() && !shows(Sign.HAS_OTHER_TIMER);
            case HAS_OTHER_TIMER -> shop.hasTimer() && scheduler != Scheduler.POLL_LOOP && !canRunEarly();
            case IN_LONG_WAIT -> model.hasPausedFor(A_WHILE_MS);
            case COMMITS_BY_TIMER -> shop.commit() == Shop.Commit.ON_TIMER;
        };
    }

    @Override
    public boolean hasFetchedWithin(long timeMs) {
        return !model.worker.hasStopped() && backend.nowMs - backend.fetchMs < timeMs;
    }

    private boolean canRunEarly() {
        return shop.hasTimer()
                && shop.timer().scheduler() == Scheduler.FRAMEWORK
                && shop.delays().relayMs() <= longestPeriodMs;
    }

    @Override
    public long writes() {
        return backend.writes;
    }

    @Override
    public Polling pollingOf(Set<String> tables, long withinMs) {
        Set<String> polls = polls(withinMs);
        if (tables.contains("outbox")
                && polls.contains("SELECT outbox")
                && shop.timer().leaseMs() > 0) {
            return Polling.CONDITIONAL;
        }
        if (tables.stream().anyMatch(table -> polls.contains("SELECT " + table))) {
            return Polling.PLAIN;
        }
        return polls.isEmpty() ? Polling.NONE : Polling.ELSEWHERE;
    }

    @Override
    public Set<String> polls(long withinMs) {
        return backend.readMs.keySet().stream()
                .filter(kind -> backend.nowMs - backend.readMs.get(kind) < withinMs)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean hasTimerBeyond(long periodMs) {
        return shop.hasTimer()
                && shop.timer().scheduler() == Scheduler.FRAMEWORK
                && shop.delays().relayMs() > periodMs;
    }

    @Override
    public void countTimerRuns(long periodMs) {
        longestPeriodMs = periodMs;
        earlierRuns = model.worker.timer.runs();
    }

    @Override
    public TimerState runTimer(int runs, long pauseMs) {
        if (!canRunEarly() || model.worker.timer.runs() - earlierRuns >= runs) {
            return TimerState.ALL_HAVE_RUN;
        }
        if (!model.isReady() || backend.nowMs - earlyRunMs < pauseMs) {
            return TimerState.PENDING;
        }
        earlyRunMs = backend.nowMs;
        earlyRun.run();
        return TimerState.STARTED;
    }

    @Override
    public void sendUncommittedAgain(Copy copy) {
        beforeCopies.run();
        if (copies.isEmpty()) {
            Set<String> backlog = backend.backlog();
            copies = backend.log.stream()
                    .filter(order -> backlog.contains(ModelShopBackend.partitionOf(order)))
                    .toList();
        }
        copies.forEach(order -> backend.append(new Order(
                order.id() + (copy == Copy.OTHER_NUMBERS ? "/2" : ""),
                order.customer() + (copy == Copy.OTHER_KEY ? "/2" : ""),
                order.amount(),
                order.origin())));
    }

    @Override
    public boolean canVary(Copy copy) {
        return copy == Copy.OTHER_KEY || copy == Copy.OTHER_NUMBERS;
    }

    boolean hasSentCopies() {
        return !copies.isEmpty();
    }

    @Override
    public Map<String, Long> requestCounts() {
        return Map.copyOf(backend.counts);
    }

    @Override
    public long testDurationMs() {
        return testDurationMs;
    }

    @Override
    public int inputRecords() {
        return shop.input().size();
    }
}
