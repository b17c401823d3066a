package io.tidemark.beside.bench;

import java.util.function.ObjDoubleConsumer;

/** A quantity that the benchmark measures. A forked JVM prints each value, and the benchmark collects the lines. */
enum Figure {
    READY_COLD("three brokers ready, cold JVM", "ms"),
    READY("three brokers ready", "ms"),
    READY_COMBINED("three brokers ready that are also controllers", "ms"),
    JUNIT_PROCESS("a JUnit process with one whole test", "ms"),
    WHOLE_TEST("a whole test", "ms"),
    CLOSE("close three brokers", "ms"),
    REPLICATED_SMALL("produce 100 B, acks=all, three replicas", "MB/s"),
    REPLICATED_LARGE("produce 1 KiB, acks=all, three replicas", "MB/s"),
    SINGLE_SMALL("produce 100 B, acks=1, one broker", "MB/s"),
    SINGLE_LARGE("produce 1 KiB, acks=1, one broker", "MB/s"),
    PRODUCE_CPU("nodes' CPU for a million records of 100 B, three replicas", "ms"),
    PRODUCE_STOLEN("steal time in the rounds that produce", "% of the cores"),
    MEDIAN_LATENCY("one record with acks=all, median", "ms"),
    LATENCY("one record with acks=all, 99th percentile", "ms"),
    LATENCY_STOLEN("steal time in these rounds", "% of the cores"),
    RAW_FETCH("fetch without decoding", "MB/s"),
    BARE_SENDFILE("sendfile without a broker, in the same JVM", "MB/s"),
    RAW_FETCH_PART("fetch without decoding, as a part of that sendfile", "%"),
    FETCH_STOLEN("steal time in the rounds that fetch", "% of the cores"),
    MANY_PARTITIONS("1,000 partitions with three replicas until all are led", "ms"),
    OPEN_FILES("open files and sockets with these partitions", "files"),
    IDLE_CPU("CPU of a cluster in the 5 s after its load, per second", "ms"),
    THREADS("threads of an idle cluster", "threads"),
    HUNDRED_IDLE("CPU of 100 idle clusters without clients", "% of a core"),
    SIXTEEN_THOUSAND("open files with a record in each of 16,000 partitions", "files"),
    RECOVERY("recovery of 1 GiB in segments of 64 MiB, nothing flushed", "ms");

    private static final String PREFIX = "figure ";

    private final String text;
    private final String unit;

    Figure(String text, String unit) {
        this.text = text;
        this.unit = unit;
    }

    void report(double value) {
        System.out.println(PREFIX + name() + " " + value);
    }

    void reportMillisSince(long startNanos) {
        report((System.nanoTime() - startNanos) / 1e6);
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
        return this != PRODUCE_STOLEN && this != LATENCY_STOLEN && this != FETCH_STOLEN;
    }

    boolean isHigherBetter() {
        return unit.equals("MB/s") || this == RAW_FETCH_PART;
    }

    @Override
    public String toString() {
        return text + " (" + unit + ")";
    }
}
