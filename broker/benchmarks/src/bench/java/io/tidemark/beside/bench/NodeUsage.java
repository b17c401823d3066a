package io.tidemark.beside.bench;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures open files, and the CPU time of all threads but those of clients. The JVM's compilers and collectors do not count. */
final class NodeUsage {
    private static final int IDLE_SECONDS = 5;

    private final Map<Long, Long> before = nanosByThread();

    private static Map<Long, Long> nanosByThread() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null
                        && !thread.getThreadName().matches("main|kafka-producer.*|kafka-coordinator-heartbeat.*"))
                .collect(Collectors.toMap(
                        ThreadInfo::getThreadId, thread -> threads.getThreadCpuTime(thread.getThreadId())));
    }

    double usedMs() {
        return nanosByThread().entrySet().stream()
                        .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
                        .sum()
                / 1e6;
    }

    /** Measures for five seconds, so that the periodic checkpoints of brokers count. */
    static double idleCpuMsPerSecond() throws InterruptedException {
        NodeUsage usage = new NodeUsage();
        Thread.sleep(IDLE_SECONDS * 1_000L);
        return usage.usedMs() / IDLE_SECONDS;
    }

    /** Returns the files and sockets of this JVM; -1 on a system that does not count them. */
    static long openFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : -1;
    }
}
