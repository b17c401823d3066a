package io.tidemark.speed;

import io.tidemark.settings.BackendType;

/**
 * Features that are timed at a usual size, and at 10 and 100 times that size.
 *
 * @param group the row of the manual's table to which the features belong
 * @param unit what the size counts, such as {@code partitions}; no two series of a group and backend have the same
 * @param mostGrowth how many times as long a feature may take at ten times the size
 */
record Series(String group, String unit, int usualSize, int mostGrowth, BackendType backend, Script script) {
    /** Prepares what has the size of the bench, and times the features. It throws if a result is wrong. */
    interface Script {
        void run(Bench bench) throws Exception;
    }

    /** Returns a series whose features have to handle all of its size. */
    static Series growing(String group, String unit, int usualSize, Script script) {
        return new Series(group, unit, usualSize, 12, BackendType.IN_JVM, script);
    }

    /** Returns a series whose size does not concern its features, such as that of old records. */
    static Series flat(String group, String unit, int usualSize, Script script) {
        return new Series(group, unit, usualSize, 2, BackendType.IN_JVM, script);
    }

    Series inProcesses() {
        return new Series(group, unit, usualSize, mostGrowth, BackendType.PROCESSES, script);
    }

    String name() {
        return group + "/" + unit + (backend == BackendType.IN_JVM ? "" : "/processes");
    }
}
