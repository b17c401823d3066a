package io.tidemark.beside.bench;

import java.util.function.ObjDoubleConsumer;

/** A quantity that the benchmark measures. A forked JVM prints each value, and the benchmark collects the lines. */
enum Figure {
    READY_COLD("three brokers ready, cold JVM", "ms"),
    READY("three brokers ready", "ms"),
    READY_COMBINED("three brokers ready that are also controllers", "ms"),
    WHOLE_TEST_COLD("a whole test, from the start of its JVM", "ms"),
    WHOLE_TEST("a whole test", "ms"),
    CLOSE("close three brokers", "ms"),
    REPLICATED_SMALL("produce 100 B, acks=all, three replicas", "MB/s"),
    REPLICATED_LARGE("produce 1 KiB, acks=all, three replicas", "MB/s"),
    SINGLE_SMALL("produce 100 B, acks=1, one broker", "MB/s"),
    SINGLE_LARGE("produce 1 KiB, acks=1, one broker", "MB/s"),
    PRODUCE_CPU("nodes' CPU for a million records of 100 B, three replicas", "ms"),
    LATENCY("one record with acks=all, 99th percentile", "ms"),
    RAW_FETCH("fetch without decoding", "MB/s"),
    BARE_SENDFILE("sendfile without a broker, in the same JVM", "MB/s"),
    MANY_PARTITIONS("1,000 partitions with three replicas until all are led", "ms"),
    OPEN_FILES("open files and sockets with these partitions", "files"),
    IDLE_CPU("CPU of an idle cluster, per second", "ms"),
    THREADS("threads of an idle cluster", "threads");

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

    void reportRateSince(long startNanos, long bytes) {
        report(bytes * 1e3 / (System.nanoTime() - startNanos));
    }

    /** Passes on the value in a line of {@link #report}, and ignores other lines. */
    static void read(String line, ObjDoubleConsumer<Figure> take) {
        if (line.startsWith(PREFIX)) {
            String[] words = line.split(" ");
            take.accept(valueOf(words[1]), Double.parseDouble(words[2]));
        }
    }

    boolean isHigherBetter() {
        return unit.equals("MB/s");
    }

    @Override
    public String toString() {
        return text + " (" + unit + ")";
    }
}
