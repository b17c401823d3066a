package io.tidemark.beside.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Reports the rounds of a measurement that the host of a virtual machine has disturbed least. The host can give the
 * cores to other machines for a third of a round, which Linux counts as steal time. A percentile is then ten times
 * higher, for any cluster. The choice does not look at the results. Without steal time, the last rounds count.
 */
final class QuietRounds {
    private static final Path STAT = Path.of("/proc/stat");
    private static final int STEAL_COLUMN = 8;
    private static final double QUIET_PERCENT = 1;

    private final int count;
    private final List<Result> newestFirst = new ArrayList<>();
    private Preparation preparation = () -> {};
    private int warmUpRounds;
    private int leastRounds;
    private int mostRounds;

    /** One round of a measurement. */
    @FunctionalInterface
    interface Round {
        /** Runs the round, and returns what reports its results if it counts. */
        Runnable run() throws Exception;
    }

    /** Work before each round that is not a part of it. */
    @FunctionalInterface
    interface Preparation {
        void run() throws IOException;
    }

    private record Result(double stolenPercent, Runnable report) {}

    /** @param count how many rounds are reported */
    QuietRounds(int count) {
        this.count = count;
        this.leastRounds = count;
        this.mostRounds = count;
    }

    /** Runs this many rounds first, which do not count. A busy compiler takes a core from the cluster. */
    QuietRounds afterWarmUp(int rounds) {
        warmUpRounds = rounds;
        return this;
    }

    /** Measures more rounds than are reported: {@code least}, and up to {@code most} while too few were quiet. */
    QuietRounds outOf(int least, int most) {
        leastRounds = least;
        mostRounds = most;
        return this;
    }

    QuietRounds eachAfter(Preparation beforeRound) {
        preparation = beforeRound;
        return this;
    }

    /**
     * Runs each round in one of the JVM's {@link Turns}. Reports the results of the rounds that count, and their steal
     * time as this figure.
     */
    void measure(Figure stolen, Round round) throws Exception {
        for (int done = -warmUpRounds; done < leastRounds || (done < mostRounds && !hasEnough()); done++) {
            Turns.next();
            preparation.run();
            long stolenAtStart = stolenCentiseconds();
            long start = System.nanoTime();
            Runnable report = round.run();
            double coreSeconds =
                    (System.nanoTime() - start) / 1e9 * Runtime.getRuntime().availableProcessors();
            if (done >= 0) {
                newestFirst.add(0, new Result((stolenCentiseconds() - stolenAtStart) / coreSeconds, report));
            }
        }
        newestFirst.sort(Comparator.comparingDouble(Result::stolenPercent));
        for (Result result : newestFirst.subList(0, count)) {
            result.report().run();
            stolen.report(result.stolenPercent());
        }
    }

    private boolean hasEnough() {
        return newestFirst.stream()
                        .filter(result -> result.stolenPercent() <= QUIET_PERCENT)
                        .count()
                >= count;
    }

    private static long stolenCentiseconds() throws IOException {
        return Files.exists(STAT)
                ? Long.parseLong(Files.readAllLines(STAT).get(0).split(" +", -1)[STEAL_COLUMN])
                : 0;
    }
}
