package io.tidemark.beside.bench;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The speed that Tidemark aims at, on two cores. A target is met if the medians keep all its limits. */
enum Target {
    COLD_START(timesBetter(Figure.READY_COLD, 10)),
    WARM_START(own(Figure.READY, 25), own(Figure.READY_COMBINED, 60)),
    JUNIT_PROCESS(timesBetter(Figure.JUNIT_PROCESS, 6)),
    REPLICATED_PRODUCE(timesBetter(Figure.REPLICATED_SMALL, 2.5), timesBetter(Figure.REPLICATED_LARGE, 2.5)),
    SINGLE_PRODUCE(timesBetter(Figure.SINGLE_SMALL, 1.6), timesBetter(Figure.SINGLE_LARGE, 1.6)),
    LATENCY(timesBetter(Figure.LATENCY, 2.5)),
    RAW_FETCH(own(Figure.RAW_FETCH_PART, 85)),
    PRODUCE_CPU(own(Figure.PRODUCE_CPU, 1_500)),
    MANY_PARTITIONS(own(Figure.MANY_PARTITIONS, 200)),
    IDLE_CPU(own(Figure.HUNDRED_IDLE, 10)),
    OPEN_FILES(own(Figure.SIXTEEN_THOUSAND, 500)),
    RECOVERY(timesBetter(Figure.RECOVERY, 3));

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be modified.
    private final List<Limit> limits;

    Target(Limit... limits) {
        this.limits = List.of(limits);
    }

    /** @param isRatio true for a limit of {@link Results#timesBetter}, false for one of Tidemark's own value */
    private record Limit(Figure figure, boolean isRatio, double value) {
        double measured(Results results) {
            return isRatio ? results.timesBetter(figure) : results.ours(figure);
        }

        boolean isKept(Results results) {
            return isRatio || figure.isHigherBetter() ? measured(results) >= value : measured(results) <= value;
        }

        String describe(Results results) {
            return figure + ": " + Results.rounded(measured(results)) + (isRatio ? " times better" : "") + ", target "
                    + Results.rounded(value);
        }
    }

    private static Limit timesBetter(Figure figure, double least) {
        return new Limit(figure, true, least);
    }

    private static Limit own(Figure figure, double limit) {
        return new Limit(figure, false, limit);
    }

    /** Returns a line for each target that was measured, and how many are met. */
    static String summary(Results results) {
        List<Target> measured = Arrays.stream(values())
                .filter(target -> target.limits.stream().allMatch(limit -> results.has(limit.figure())))
                .toList();
        long met = measured.stream().filter(target -> target.isMet(results)).count();
        return measured.stream().map(target -> target.line(results)).collect(Collectors.joining()) + met + " of "
                + measured.size() + " measured targets are met.\n";
    }

    private boolean isMet(Results results) {
        return limits.stream().allMatch(limit -> limit.isKept(results));
    }

    private String line(Results results) {
        return limits.stream()
                .map(limit -> limit.describe(results))
                .collect(Collectors.joining("; ", isMet(results) ? "met     " : "missed  ", "\n"));
    }
}
