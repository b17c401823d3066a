package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Checks the designs of many seeds, and goes on after a failure. */
final class Seeds {
    private static final int MOST_SHOWN = 5;
    private static final int ENOUGH_FOR_EACH_HARM = 36;

    /** The greatest share of places whose truth a replay may leave open. A small sample may have twice as much. */
    private static final double MOST_LEFT_OPEN = 0.13;

    private Seeds() {}

    /** Checks one design. */
    interface Check {
        void run(Design design, Tally tally) throws Exception;
    }

    /** Replays the shop of one seed, and returns a result for each burst. */
    interface Replay {
        List<ShopResult> run(long seed) throws Exception;
    }

    private interface Attempt {
        String failureOf(long seed) throws Exception;
    }

    /** @param soak the name under which {@code .ci/soak} repeats a seed */
    static void check(String soak, List<Long> seeds, int threads, Check check) throws InterruptedException {
        Tally tally = new Tally();
        run(soak, seeds, threads, seed -> failureOf(Generator.design(seed), tally, check), tally);
        tally.assertShares(Call.VERIFY);
    }

    /** Checks the properties of one call on models. */
    static void checkModels(Call call, LongStream usual) throws InterruptedException {
        Tally tally = new Tally();
        run(
                "judge-models",
                chosenOr(usual),
                Integer.getInteger("io.tidemark.judge.threads", 1),
                seed -> failureOf(call.design(seed), tally, call::check),
                tally);
        tally.assertNotEmpty();
        tally.assertShares(call);
    }

    /** Checks that the report of each seed equals the truth, and returns how many places have had each guarantee. */
    static Map<Guarantee, Integer> checkReplays(String soak, List<Long> seeds, int threads, Replay replay)
            throws InterruptedException {
        Map<Guarantee, Integer> places = new ConcurrentSkipListMap<>();
        AtomicInteger undecided = new AtomicInteger();
        run(
                soak,
                seeds,
                threads,
                seed -> {
                    List<ShopResult> bursts = replay.run(seed);
                    for (ShopResult burst : bursts) {
                        burst.truth().values().forEach(one -> places.merge(one, 1, Integer::sum));
                        undecided.addAndGet(burst.undecided().size());
                    }
                    return bursts.stream()
                            .map(ShopResult::mismatch)
                            .collect(Collectors.joining("\n"))
                            .strip();
                },
                List.of(places, Map.of("left open within the limits", undecided)));
        assertThat(places).as("the places that were compared").isNotEmpty();
        if (seeds.size() >= ENOUGH_FOR_EACH_HARM) {
            assertThat(places)
                    .containsKeys(Guarantee.EXACTLY_ONCE, Guarantee.AT_LEAST_ONCE, Guarantee.CHANGED, Guarantee.LOST);
            assertThat((double) undecided.get()
                            / places.values().stream().mapToInt(count -> count).sum())
                    .as("the share of the places that are left open")
                    .isLessThan(seeds.size() < 1_000 ? 2 * MOST_LEFT_OPEN : MOST_LEFT_OPEN);
        }
        return places;
    }

    /** @param counts is printed at the end */
    private static void run(String soak, List<Long> seeds, int threads, Attempt attempt, Object counts)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        List<Future<String>> results = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        try {
            seeds.forEach(seed -> results.add(pool.submit(() -> failureOf(soak, seed, attempt))));
            for (Future<String> result : results) {
                Optional.of(result.get()).filter(failure -> !failure.isEmpty()).ifPresent(failures::add);
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            pool.shutdownNow();
        }
        System.out.println(
                soak + ": " + seeds.size() + " seeds from " + seeds.get(0) + " on, " + failures.size() + " failed, in "
                        + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s: " + counts);
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.size() + " of " + seeds.size() + " seeds have failed:\n"
                    + failures.stream().limit(MOST_SHOWN).collect(Collectors.joining("\n\n")));
        }
    }

    private static String failureOf(Design design, Tally tally, Check check) {
        try {
            check.run(design, tally);
            return "";
        } catch (JudgeProperties.Violated e) {
            return e.getMessage();
        } catch (Exception | AssertionError e) {
            return thrown(design.seed(), e) + "\n  " + design;
        }
    }

    private static String thrown(long seed, Throwable e) {
        return "A run has thrown for seed " + seed + "\n  " + e + "\n  "
                + Stream.of(e.getStackTrace()).limit(12).toList();
    }

    private static String failureOf(String soak, long seed, Attempt attempt) {
        String failure;
        try {
            failure = attempt.failureOf(seed);
        } catch (Exception | AssertionError e) {
            failure = thrown(seed, e);
        }
        if (failure.isEmpty()) {
            return "";
        }
        failure += "\n  to repeat it: FROM=" + seed + " COUNT=1 .ci/soak " + soak;
        System.out.println(failure);
        return failure;
    }

    /** Returns the seeds that {@code io.tidemark.judge.from} and {@code io.tidemark.judge.seeds} name, or else these. {@code io.tidemark.judge.matching} filters them. */
    static List<Long> chosenOr(LongStream usual) {
        Long from = Long.getLong("io.tidemark.judge.from");
        return (from == null ? usual : LongStream.range(from, from + Long.getLong("io.tidemark.judge.seeds", 1)))
                .filter(seed -> Long.toString(seed).matches(System.getProperty("io.tidemark.judge.matching", ".*")))
                .boxed()
                .toList();
    }
}
