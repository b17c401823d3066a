package io.tidemark.beside.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The geometric mean of the ratios of values that were measured in pairs, with its 95 % confidence interval. A change of the
 * machine's speed between two pairs cancels out.
 */
record PairedRatio(double mean, double least, double most, int pairs) {
    /** With fewer, the approximation of Student's t is too low. */
    static final int LEAST_PAIRS = 5;

    static PairedRatio of(List<Double> dividends, List<Double> divisors) {
        int pairs = dividends.size();
        double[] logs = IntStream.range(0, pairs)
                .mapToDouble(i -> Math.log(dividends.get(i) / divisors.get(i)))
                .toArray();
        double mean = Arrays.stream(logs).average().orElseThrow();
        double freedom = pairs - 1.0;
        double variance =
                Arrays.stream(logs).map(one -> (one - mean) * (one - mean)).sum() / freedom;
        double studentsT = 1.96 + 2.37 / freedom + 3.6 / (freedom * freedom);
        double margin = studentsT * Math.sqrt(variance / pairs);
        return new PairedRatio(Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin), pairs);
    }

    @Override
    public String toString() {
        return pairs < LEAST_PAIRS
                ? String.format(Locale.ROOT, "%.3f (an interval needs -Dbench.forks=%d or more)", mean, LEAST_PAIRS)
                : String.format(Locale.ROOT, "%.3f (%.3f to %.3f)", mean, least, most);
    }
}
