package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ChaosSeed.Outcome;
import io.tidemark.chaos.schedule.FaultSeverity;
import io.tidemark.chaos.schedule.FaultType;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests correct clients under random schedules of all faults that must be survived. No record may be lost, duplicated
 * or reordered, and no verdict may report that. The build tries 3 seeds, the gate 25, {@code .ci/soak chaos-seeds} fresh ones.
 * {@code -Dio.tidemark.chaos.seed=17} repeats a single one.
 */
class ChaosSeedsIT {
    private static final int SEEDS = Integer.getInteger("io.tidemark.chaos.seeds", 3);
    private static final long FIRST_SEED = Long.getLong("io.tidemark.chaos.first.seed", 1);
    private static final long ONLY_SEED = Long.getLong("io.tidemark.chaos.seed", 0);
    private static final int AT_ONCE = Integer.getInteger("io.tidemark.chaos.seeds.at.once", 8);
    /** With at least this many seeds, every action must be triggered. */
    private static final int ENOUGH = 100;
    /** Fewer seeds must trigger one action for every two of them, up to this number. */
    private static final int MOST_DEMANDED = 10;
    /** The slow test runs beside five other classes. */
    private static final int AT_ONCE_IN_THE_GATE = 4;
    /** The number of additional attempts with only the actions that were never triggered. */
    private static final int MOST_MORE = 10;

    private final Map<FaultType, Long> triggerCounts = Collections.synchronizedMap(new EnumMap<>(FaultType.class));
    private final Map<Long, String> failed = new TreeMap<>();

    @Test
    void rightClientsAreAcquittedWithEverySeed() throws Exception {
        if (ONLY_SEED > 0) {
            acquitAll(List.of(ONLY_SEED), AT_ONCE, only());
            return;
        }
        long next = FIRST_SEED + SEEDS;
        acquitAll(LongStream.range(FIRST_SEED, next).boxed().toList(), AT_ONCE);
        assertTriggeredEnoughFor(SEEDS);
        if (SEEDS < ENOUGH) {
            return;
        }
        // Some actions are triggered only in rare situations: try those again without the others.
        for (int more = 0; more < MOST_MORE && !missing().isEmpty(); more++) {
            FaultType[] only = missing().toArray(FaultType[]::new);
            acquitAll(LongStream.range(next, next + AT_ONCE).boxed().toList(), AT_ONCE, only);
            next += AT_ONCE;
        }
        assertThat(missing())
                .as("actions that were never triggered; triggered: %s", triggerCounts)
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void rightClientsAreAcquittedWithMoreSeeds() throws Exception {
        List<Long> seeds = LongStream.rangeClosed(4, 25).boxed().toList();

        acquitAll(seeds, AT_ONCE_IN_THE_GATE);

        assertTriggeredEnoughFor(seeds.size());
    }

    @Test
    void wrongPipelineIsConvictedAllTheSame() throws Exception {
        Outcome outcome = new ChaosSeed(1).run(WrongPipelines.commitsOffsetsOutsideOfTheTransaction());

        assertThat(outcome.pipeline().kinds()).as(outcome.pipeline().report()).contains(Finding.Kind.DUPLICATED);
        assertThat(outcome.history().conclusion()).isIn(Conclusion.HOLDS, Conclusion.INDETERMINATE);
    }

    private void assertTriggeredEnoughFor(int seeds) {
        assertThat(triggerCounts.keySet())
                .filteredOn(ChaosSeedsIT::isFault)
                .as("actions that %d seeds have triggered", seeds)
                .hasSizeGreaterThanOrEqualTo(Math.min(seeds / 2, MOST_DEMANDED));
    }

    /** A heal counts as triggered too, but it is no fault. */
    private static boolean isFault(FaultType faultType) {
        return faultType.severity() == FaultSeverity.PASSING || faultType.severity() == FaultSeverity.BROKER;
    }

    private static FaultType[] only() {
        return Arrays.stream(System.getProperty("io.tidemark.chaos.only", "").split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(FaultType::valueOf)
                .toArray(FaultType[]::new);
    }

    private Set<FaultType> missing() {
        Set<FaultType> missing = EnumSet.noneOf(FaultType.class);
        Arrays.stream(FaultType.values())
                .filter(ChaosSeedsIT::isFault)
                // Only an eviction of unread records on the same broker triggers it, which is too rare.
                // The faults of connections and addresses after it cost a client its timeouts, which a seed does not
                // last.
                .filter(faultType -> faultType.compareTo(FaultType.SLOW_COLD_READS) < 0)
                .filter(faultType -> !triggerCounts.containsKey(faultType))
                .forEach(missing::add);
        return missing;
    }

    private void acquitAll(List<Long> seeds, int atOnce, FaultType... only) throws Exception {
        long startNanos = System.nanoTime();
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        try {
            Map<Long, Future<String>> running = new TreeMap<>();
            seeds.forEach(seed -> running.put(seed, threads.submit(() -> acquit(new ChaosSeed(seed, only)))));
            for (Map.Entry<Long, Future<String>> run : running.entrySet()) {
                String fault = run.getValue().get();
                if (!fault.isEmpty()) {
                    failed.put(run.getKey(), fault);
                }
            }
        } finally {
            threads.shutdownNow();
        }
        System.out.printf(
                "%d seeds from %d on in %d s, %d failed; triggered: %s%n",
                seeds.size(),
                seeds.get(0),
                (System.nanoTime() - startNanos) / 1_000_000_000,
                failed.size(),
                triggerCounts);
        assertThat(failed)
                .as("results of the failed seeds, out of %d", seeds.size())
                .isEmpty();
    }

    /** Returns what is wrong; empty if nothing is. */
    private String acquit(ChaosSeed one) {
        List<String> wrong = new ArrayList<>();
        try {
            Outcome outcome = one.run(RightPipelines.plainTransactionalLoop());
            outcome.played()
                    .triggerCounts()
                    .forEach((faultType, times) -> triggerCounts.merge(faultType, times, Long::sum));
            if (outcome.pipeline().conclusion() == Conclusion.BROKEN) {
                wrong.add(outcome.pipeline().report());
            }
            Conclusion history = outcome.history().conclusion();
            if (history == Conclusion.BROKEN || history == Conclusion.SHOWN_NOTHING) {
                wrong.add(outcome.history().report());
            }
            if (!wrong.isEmpty()) {
                wrong.add("What was done:\n" + outcome.played());
            }
        } catch (Exception | AssertionError e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace, true));
            wrong.add(trace.toString());
        }
        return wrong.isEmpty() ? "" : "\n" + one + String.join("\n", wrong);
    }
}
