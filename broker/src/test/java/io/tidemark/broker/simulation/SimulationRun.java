package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.world.CheckFamily;
import io.tidemark.broker.simulation.world.CheckFamily.Extent;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.InvariantViolation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Runs simulations from the command line, seed after seed, without end by default. The system properties all start with
 * {@code io.tidemark.simulation.}: {@code seed} runs a single seed with the features that it draws, {@code run} a
 * {@link RunName}, and {@code trace} prints what happens in it; {@code from} is the first of many seeds, {@code seeds} their
 * number, {@code seconds} the time limit, and {@code threads} the number of parallel runs. At the end, it prints how many runs
 * have had each {@link Coverage}, and in which share of them each {@link CheckFamily} was in force.
 */
public final class SimulationRun {
    private static final String PREFIX = "io.tidemark.simulation.";
    private static final long REPORT_NS = 60_000_000_000L;

    /** So many runs have each {@link Coverage} dozens of times. */
    private static final int RUNS_THAT_COVER_ALL = 2_000;

    private final long startNs = System.nanoTime();
    private final long endNs;
    private final long lastSeed;
    private final AtomicLong nextSeed;
    private final Map<Coverage, Integer> coverage = new EnumMap<>(Coverage.class);
    private final Map<CheckFamily, Map<Extent, Integer>> extents = new EnumMap<>(CheckFamily.class);
    private long runsWithLoss;
    private long runs;
    private long events;
    private long virtualMs;
    private long reportedNs = startNs;
    private final List<Long> failedSeeds = new ArrayList<>();

    private SimulationRun(long firstSeed, long count, long seconds) {
        Stream.of(Coverage.values()).forEach(one -> coverage.put(one, 0));
        nextSeed = new AtomicLong(firstSeed);
        lastSeed = firstSeed + count - 1;
        endNs = seconds == 0 ? Long.MAX_VALUE : startNs + seconds * 1_000_000_000L;
    }

    public static void main(String[] arguments) throws InterruptedException {
        String name = System.getProperty(PREFIX + "run");
        if (name != null) {
            SimulationRun single = new SimulationRun(RunName.parse(name).seed(), 1, 0);
            single.take(new ClusterSimulation(name).run());
            single.conclude();
            return;
        }
        Long seed = Long.getLong(PREFIX + "seed");
        SimulationRun run = seed != null
                ? new SimulationRun(seed, 1, 0)
                : new SimulationRun(
                        Long.getLong(PREFIX + "from", 1),
                        Long.getLong(PREFIX + "seeds", Long.MAX_VALUE / 2),
                        Long.getLong(PREFIX + "seconds", 0));
        run.run(
                seed != null
                        ? 1
                        : Integer.getInteger(
                                PREFIX + "threads", Runtime.getRuntime().availableProcessors()));
    }

    private void run(int threads) throws InterruptedException {
        List<Thread> workers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            Thread worker = new Thread(this::work, "simulation-" + i);
            workers.add(worker);
            worker.start();
        }
        for (Thread worker : workers) {
            worker.join();
        }
        conclude();
    }

    private void conclude() {
        System.out.println(summary());
        System.out.println("Runs with each effect: " + coverage);
        System.out.println("Runs that have lost committed records, as Kafka may: " + runsWithLoss);
        extents.forEach((family, counts) -> System.out.println(share(family, counts)));
        if (!failedSeeds.isEmpty()) {
            throw new InvariantViolation(
                    "The seeds " + failedSeeds + " violated an invariant; their reports are above");
        }
        if (runs >= RUNS_THAT_COVER_ALL && coverage.containsValue(0)) {
            throw new InvariantViolation("Some effect occurred in none of " + runs + " runs: " + coverage);
        }
    }

    private static String share(CheckFamily family, Map<Extent, Integer> counts) {
        int applying = counts.values().stream().mapToInt(Integer::intValue).sum();
        int inForce = counts.getOrDefault(Extent.ALL, 0);
        return String.format(
                Locale.ROOT,
                "Checks of %s: in force in %d of %d runs (%.1f %%), partly in %d, not at all in %d",
                family,
                inForce,
                applying,
                100.0 * inForce / applying,
                counts.getOrDefault(Extent.SOME, 0),
                counts.getOrDefault(Extent.NONE, 0));
    }

    private void work() {
        for (long seed = nextSeed.getAndIncrement();
                seed <= lastSeed && System.nanoTime() < endNs;
                seed = nextSeed.getAndIncrement()) {
            try {
                take(new ClusterSimulation(seed).run());
            } catch (RuntimeException | Error e) {
                onBroken(seed, e);
            }
        }
    }

    /** Reports a run that could not be set up. A thread that just ended would let the other runs pass. */
    private synchronized void onBroken(long seed, Throwable cause) {
        runs++;
        failedSeeds.add(seed);
        System.out.println("Seed " + seed + " cannot run");
        cause.printStackTrace(System.out);
    }

    private synchronized void take(ClusterSimulation.Outcome outcome) {
        runs++;
        events += outcome.events();
        outcome.coverage().forEach(one -> coverage.merge(one, 1, Integer::sum));
        runsWithLoss += outcome.hasLost() ? 1 : 0;
        outcome.extents()
                .forEach((family, extent) -> extents.computeIfAbsent(family, none -> new EnumMap<>(Extent.class))
                        .merge(extent, 1, Integer::sum));
        virtualMs += outcome.virtualMs();
        if (!outcome.isSound()) {
            failedSeeds.add(outcome.seed());
            System.out.println(outcome.report());
        } else if (lastSeed == outcome.seed()) {
            System.out.println(outcome.report() + ", " + outcome.events() + " events, hash " + outcome.traceHash());
        }
        if (System.nanoTime() - reportedNs > REPORT_NS) {
            reportedNs = System.nanoTime();
            System.out.println(summary());
        }
    }

    private String summary() {
        return String.format(
                Locale.ROOT,
                "%d runs, %d failed; %d events in %.2f virtual hours, %.0f s",
                runs,
                failedSeeds.size(),
                events,
                virtualMs / 3_600_000.0,
                (System.nanoTime() - startNs) / 1e9);
    }
}
