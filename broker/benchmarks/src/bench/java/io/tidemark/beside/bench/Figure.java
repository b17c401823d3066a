package io.tidemark.beside.bench;

import java.util.function.ObjDoubleConsumer;

/** A quantity that the benchmark measures. A forked JVM prints each value, and the benchmark collects the lines. */
enum Figure {
    READY_COLD("three brokers ready, cold JVM", "ms"),
    READY_COLD_CPU("CPU time of that start", "ms"),
    READY("three brokers ready", "ms"),
    JUNIT_PROCESS("a JUnit process with one whole test", "ms"),
    JUNIT_CPU("CPU time of that process", "ms"),
    JUNIT_ON_RUNNING("that process on a cluster that already runs", "ms"),
    JUNIT_ON_RUNNING_CPU("CPU time of that process, without the cluster's", "ms"),
    WHOLE_TEST("a whole test", "ms"),
    CLOSE("close three brokers", "ms"),
    FAILOVER("from the death of a leader to the next acknowledged write", "ms"),
    REPLICATED_SMALL("produce 100 B, acks=all, three replicas", "MB/s"),
    REPLICATED_LARGE("produce 1 KiB, acks=all, three replicas", "MB/s"),
    SINGLE_LARGE("produce 1 KiB, acks=1, one broker", "MB/s"),
    PRODUCE_STOLEN("steal time in the rounds that produce", "% of the cores"),
    RAW_FETCH("fetch without decoding", "MB/s"),
    BARE_SENDFILE("sendfile without a broker, in the same JVM", "MB/s"),
    RAW_FETCH_PART("fetch without decoding, as a part of that sendfile", "%"),
    FETCH_STOLEN("steal time in the rounds that fetch", "% of the cores");

    private static final String PREFIX = "figure ";

    private final String text;
    private final String unit;

    Figure(String text, String unit) {
        this.text = text;
        this.unit = unit;
    }

    String text() {
        return text;
    }

    void report(double value) {
        System.out.println(PREFIX + name() + " " + value);
    }

    void reportMillisSince(long startNanos) {
        report((System.nanoTime() - startNanos) / 1e6);
    }

    /** Returns the CPU time of all threads of this JVM so far. */
    static long cpuMs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    /** Returns megabytes per second. */
    static double rate(long bytes, long nanos) {
        return bytes * 1e3 / nanos;
    }

    /** Passes on the value in a line of {@link #report}, and ignores other lines. */
    static void read(String line, ObjDoubleConsumer<Figure> take) {
        if (line.startsWith(PREFIX)) {
            String[] words = line.split(" ");
            take.accept(valueOf(words[1]), Double.parseDouble(words[2]));
        }
    }

    /** Returns false for a figure that describes the machine, so that a ratio says nothing about the clusters. */
    boolean isCompared() {
        return this != PRODUCE_STOLEN && this != FETCH_STOLEN;
    }

    boolean isHigherBetter() {
        return unit.equals("MB/s") || this == RAW_FETCH_PART;
    }

    @Override
    public String toString() {
        return text + " (" + unit + ")";
    }
}
