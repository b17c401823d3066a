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

    /** On two cores, the optimizing compiler is busy for up to ten rounds, and takes a core from the cluster. */
    private static final int WARM_UP_FACTOR = 2;

    private final int count;
    private final List<Round> newestFirst = new ArrayList<>();
    private long startNanos;
    private long stolenAtStart;

    private record Round(double stolenPercent, Runnable report) {}

    /** @param count how many rounds are reported */
    QuietRounds(int count) {
        this.count = count;
    }

    /** Returns how many rounds have to precede the measured ones when a JVM gets a new kind of load. */
    int warmUpRounds() {
        return WARM_UP_FACTOR * count;
    }

    /** Returns whether enough rounds had next to no steal time. */
    boolean hasEnough() {
        return newestFirst.stream()
                        .filter(round -> round.stolenPercent() <= QUIET_PERCENT)
                        .count()
                >= count;
    }

    void begin() throws IOException {
        stolenAtStart = stolenCentiseconds();
        startNanos = System.nanoTime();
    }

    /** @param report reports the round's results, if it counts */
    void end(Runnable report) throws IOException {
        double coreSeconds =
                (System.nanoTime() - startNanos) / 1e9 * Runtime.getRuntime().availableProcessors();
        newestFirst.add(0, new Round((stolenCentiseconds() - stolenAtStart) / coreSeconds, report));
    }

    /** Reports the results of the rounds that count, and their steal time as this figure. */
    void report(Figure stolen) {
        newestFirst.sort(Comparator.comparingDouble(Round::stolenPercent));
        for (Round round : newestFirst.subList(0, count)) {
            round.report().run();
            stolen.report(round.stolenPercent());
        }
    }

    private static long stolenCentiseconds() throws IOException {
        return Files.exists(STAT)
                ? Long.parseLong(Files.readAllLines(STAT).get(0).split(" +", -1)[STEAL_COLUMN])
                : 0;
    }
}
